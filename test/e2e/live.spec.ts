/** Live during faults: everything important is visible at every window size, and nothing moves. */
import type { LiveFrame } from '@shared/run/live'
import { MAP_NODES_MAX } from '@shared/result/maps/ring-geometry'
import { expectAccessible } from './axe'
import { expect, isShooting, type Lab, shootWindow, testInSharedWindow as test } from './lab'
import { cutOff, resize } from './layout'
import { outageFrame, sendFrames } from './live-frames'

/** Sends a live frame, and waits until the page shows it. */
async function show(lab: Lab, frame: LiveFrame): Promise<void> {
  const { page } = lab
  await sendFrames(lab, frame)
  await expect(page.locator('.strip')).toHaveAttribute('data-state', frame.state)
  await expect(page.locator('[data-node]')).toHaveCount(frame.nodes.length)
}

const ESSENTIAL = [
  '.strip button',
  '.strip .state strong',
  '.strip .reason',
  '.strip .title',
  '.strip dt',
  '.strip dd',
  '[data-node] > *',
  '[data-fault] > *',
  '.right section .plot',
  '.right .axis',
]

test('nothing that matters is cut off at any window size, with three to nine nodes', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+3')
  let seq = 0
  for (const [width, height, zoom] of [
    [1024, 700, 1],
    [1280, 800, 1.25],
    [1280, 800, 1],
    [1920, 1080, 1],
  ] as const) {
    await resize(lab, width, height, zoom)
    for (const nodes of [3, 5, 7, 9]) {
      await show(lab, outageFrame(nodes, seq++))
      const essential = nodes <= MAP_NODES_MAX ? [...ESSENTIAL, '[data-map-node]'] : ESSENTIAL
      const name = `live-${width}x${height}${zoom === 1 ? '' : '-zoomed'}-${nodes}`
      expect.soft(await cutOff(page, essential), name).toEqual([])
      const tooLong = await page
        .locator('.right .gutter')
        .evaluateAll((boxes) =>
          boxes.filter((box) => box.scrollHeight > box.clientHeight + 1).map((box) => box.textContent),
        )
      expect.soft(tooLong, `${name}: captions of charts`).toEqual([])
      if (!isShooting || (nodes !== 5 && nodes !== 9)) continue // one cluster with a map, and one without
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme })
        await shootWindow(lab, `${name}-${colorScheme}`)
      }
    }
  }
  await expectAccessible(page)
})

test('the events have at least six lines in the smallest window, and ten in a usual one', async ({ lab }) => {
  const { page } = lab
  const log = Array.from({ length: 20 }, (_, i) => ({
    atMs: 20_000 + i,
    source: 'n1',
    text: `n1 follows n2 in term ${i}.`,
  }))
  const wholeLines = (): Promise<number> =>
    page.locator('.log ol').evaluate((list) => {
      const { bottom } = list.getBoundingClientRect()
      return [...list.children].filter((line) => line.getBoundingClientRect().bottom <= bottom + 1).length
    })
  await page.keyboard.press('Control+3')
  await show(lab, { ...outageFrame(5, 0), log })
  await expect.poll(wholeLines).toBeGreaterThanOrEqual(10)
  await shootWindow(lab, 'live-events')
  await resize(lab, 1024, 700)
  await expect.poll(wholeLines).toBeGreaterThanOrEqual(6)
  expect(await cutOff(page, ['.log'])).toEqual([])
  await shootWindow(lab, 'live-events-small')
})

test('nodes and links of a cluster without a map have their menus in the table', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+3')
  await show(lab, outageFrame(MAP_NODES_MAX + 2, 0, true))
  await page.getByRole('button', { name: 'Actions: n1', exact: true }).click()
  await expect(page.getByRole('menuitem', { name: 'Crash' })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.locator('[data-link="n2-n3"] button').press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Lose 20 % in this direction' })).toBeVisible()
})

test('nothing moves when faults begin', async ({ lab }) => {
  const { page } = lab
  const places = (): Promise<string[]> =>
    page.evaluate(() =>
      [
        ...document.querySelectorAll(
          '[data-map-node] circle:first-child, [data-node], .right section .plot, .strip dt',
        ),
      ].map((element) => {
        const { x, y, width, height } = element.getBoundingClientRect()
        return [x, y, width, height].map(Math.round).join(' ')
      }),
    )
  await page.keyboard.press('Control+3')
  await resize(lab, 1024, 700, 1)
  for (const nodes of [5, 9]) {
    await show(lab, outageFrame(nodes, 0, true))
    const calm = await places()
    await show(lab, outageFrame(nodes, 1))
    expect(await places()).toEqual(calm)
  }
})

test('starting nodes are not shown as down, and a stopped run announces no further fault', async ({ lab }) => {
  const { page } = lab
  const calm = outageFrame(5, 0, true)
  const all = (state: 'starting' | 'down'): LiveFrame['nodes'] => calm.nodes.map((node) => ({ ...node, state }))
  await page.keyboard.press('Control+3')

  await show(lab, {
    ...calm,
    phase: 'preflight',
    step: 'waiting for a leader that all nodes know',
    state: 'STARTING',
    nowMs: -1,
    leader: null,
    bins: [],
    nodes: all('starting'),
  })
  await expect(page.locator('[data-node="n1"]')).toContainText('starting')
  await shootWindow(lab, 'live-preflight')

  const ended = {
    end: 'CANCELED',
    stopped_by: 'person',
    verdict: 'INCONCLUSIVE',
    valid: true,
    reason: 'The run did not go on to its end.',
    cleanup: { done: 7, of: 7 },
  } as const
  await show(lab, { ...calm, run: 'ended', phase: 'cleanup', state: 'ENDED', leader: null, nodes: all('down'), ended })
  await expect(page.locator('[data-node="n1"]')).toContainText('stopped')
  await expect(page.locator('.strip .fault')).toContainText('none left')
  await expect(page.getByRole('button', { name: 'Start playground' })).toBeVisible()
  await resize(lab, 1024, 700)
  expect(await cutOff(page, ['.offer button', '.offer select'])).toEqual([])
  await shootWindow(lab, 'live-ended')
})
