/** The planner: a plan is made, changed, run and kept with visible controls only. */
import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { expectAccessible } from './axe'
import { cutOff, expectToFit, resize } from './layout'
import { expect, saveInto, shoot, testInSharedWindow as test } from './lab'
import { paste } from './screens'

/** The editor shows only the lines in view; the draft has all of them. */
const textOf = (page: Page): Promise<string> =>
  page.evaluate(
    () => (JSON.parse(localStorage.getItem('faultline.drafts') ?? '[]') as { text: string }[]).at(-1)?.text ?? '',
  )

test('a plan is built from an empty profile without typing YAML, and saved', async ({ lab: { page } }) => {
  await page.getByRole('button', { name: 'Experiments' }).first().click()
  await shoot(page, 'plans')
  await page.getByRole('button', { name: 'New plan' }).click()
  await page.keyboard.type('Slow leader, then a crash')
  await page.getByLabel('Hypothesis').fill('99 % of the writes succeed: the others are quick')

  await page.getByRole('searchbox').fill('slow network')
  await dragOnto(page, page.getByRole('button', { name: /^latency/ }), page.getByText('Drag a fault here'))
  await page.getByLabel('Duration').fill('3')
  await page.getByLabel('latency', { exact: true }).fill('200')
  await expect(page.getByText('= 200ms')).toBeVisible()
  await expect(page.getByText('Round trip +400 ms')).toBeVisible()
  await shoot(page, 'planner-fault')
  await page.getByRole('button', { name: 'Add fault' }).click()
  await page.keyboard.type('kill leader')
  await page.keyboard.press('Enter')
  await expect(page.locator('[data-fault="crash-1"]')).toBeFocused()
  await page.getByRole('tab', { name: 'Expectations' }).click()
  await page.getByRole('button', { name: 'Add expectation' }).click()
  await page.getByLabel('Requests').last().selectOption('writes')
  await page.getByRole('button', { name: 'Add expectation' }).click()
  await page.getByLabel('Metric').last().selectOption('recovery')
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await page.getByLabel('Election timeout').fill('200-400ms')
  await page.getByRole('tab', { name: 'Load' }).click()
  await page.getByLabel('Rate', { exact: true }).fill('300/s')
  await page.getByLabel('Rate', { exact: true }).press('Enter')
  await shoot(page, 'planner')

  const text = await textOf(page)
  for (const part of [
    'title: "Slow leader, then a crash"\nhypothesis: "99 % of the writes succeed: the others are quick"\n',
    'for: 3s, fault: latency, target: leader, latency: 200ms',
    'fault: crash, target: leader',
    'is: ">= 99%", op: write',
    '{ metric: recovery, is: "<= 2s", fault: crash-1 }',
    'electionTimeout: [200ms, 400ms]',
    'rate: 300/s',
  ])
    expect(text).toContain(part)
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  await expectAccessible(page)
})

test('the planner says what the hypothesis leaves unchecked, and asks which leader is meant', async ({ lab }) => {
  const { page } = lab
  const before = page.getByRole('region', { name: 'Before the run' })
  const expectations = page.locator('header .expectation')
  const add = async (search: string): Promise<void> => {
    await page.getByRole('button', { name: 'Add fault' }).click()
    await page.getByRole('searchbox').fill(search)
    await page.getByRole('searchbox').press('Enter')
  }
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).click()
  await expect(expectations).toHaveText([/^availability .*95%$/, /^unavailability/, /^lost_writes/, /^linearizable/])
  await page.getByLabel('Hypothesis').fill('99 % of the writes succeed')
  await add('slow network')
  await add('kill leader')
  await expect(before).toContainText('the hypothesis says "99 % of the writes", but no expectation checks that')
  await expect(before).toContainText('which node should crash-1 hit')
  await expectAccessible(page)
  await expectToFit(lab, 'planner-questions')

  await before.getByRole('button', { name: 'Use same as latency-1' }).click()
  await expect.poll(() => textOf(page)).toContain('fault: crash, target: same as latency-1')
  await page.locator('[data-fault="latency-1"]').press('Enter')
  await page.getByLabel('Name').fill('slow')
  await page.getByLabel('Name').press('Enter')
  await expect.poll(() => textOf(page)).toContain('fault: crash, target: same as slow')
  await page.locator('[data-fault="slow"]').press('Delete')
  await expect.poll(() => textOf(page)).toContain('fault: crash, target: leader')
  const undo = page.getByRole('button', { name: 'Undo' })
  for (const undone of ['same as slow', 'same as latency-1', 'fault: crash, target: leader']) {
    await undo.click()
    await expect.poll(() => textOf(page)).toContain(undone)
  }
  await before.getByRole('button', { name: 'Use current leader' }).click()
  await before.getByRole('button', { name: 'Add an expectation for it' }).click()
  await expect(expectations.last()).toHaveText(/write.*>= 99%$/)
  await expect(before.getByRole('listitem')).toHaveCount(0)

  await page.getByRole('button', { name: 'Edit the expectations' }).click()
  await expect(page.getByRole('tab', { name: 'Expectations' })).toBeFocused()
  await page.getByLabel('Hypothesis').fill('')
  await page.getByLabel('Hypothesis').blur()
  for (const index of [4, 1, 0]) await page.getByRole('button', { name: 'Remove expectation' }).nth(index).click()
  await expect(before).toContainText('no expectation measures the impact of latency-1 and crash-1')
  await shoot(page, 'planner-uncovered')
  await before.getByRole('button', { name: 'Add an expectation for it' }).click()
  await expect(before.getByRole('listitem')).toHaveCount(0)
})

test('on services, a fault is added to a full plan, changed, and mended in the form', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).click()
  await paste(
    page,
    `faultline: 1
title: Shop
cluster: { system: shop }
phases: { faults: 60s }
timeline:
  - { id: payments-answers-slowly-at-night, at: 56s, for: 4s, fault: latency, latency: 1s, target: orders->payments }
  - { id: wrong, at: 0s, for: 4s, fault: crash, target: leader }
`,
  )
  const run = page.getByRole('button', { name: 'Run', exact: true })
  await page.getByRole('button', { name: 'Correct wrong' }).click()
  await page.getByLabel('Kind').selectOption('http-error')
  await expect(run).toBeEnabled()
  await page.getByRole('button', { name: 'Add fault' }).click()
  await page.getByRole('searchbox').fill('kill leader')
  await page.getByRole('searchbox').press('Enter')
  await expect(page.locator('[data-fault="crash-1"]')).toBeFocused()
  await expect(run).toBeEnabled()
  await resize(lab, 1024, 700)
  await expect.poll(() => cutOff(page, ['.lane .label', '.lane .name'])).toEqual([])
  await expectAccessible(page)
})

/** Drags one element onto the middle of another, as a person does. */
async function dragOnto(page: Page, what: Locator, where: Locator): Promise<void> {
  const [from, to] = [(await what.boundingBox())!, (await where.boundingBox())!]
  await page.mouse.move(from.x + 40, from.y + 8)
  await page.mouse.down()
  await page.mouse.move(to.x + to.width / 2, to.y + to.height / 2, { steps: 8 })
  await page.mouse.up()
}

/** Moves the focus with the Tab key until it is on this element. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let presses = 0; presses < 100; presses++) {
    await page.keyboard.press('Tab')
    if (await target.evaluate((element) => element === document.activeElement)) return
  }
  throw new Error(`the Tab key doesn't reach ${target}`)
}

test('a plan is built, run and stopped, and its report saved, with the keyboard alone', async ({
  lab: { app, page, data },
}) => {
  const press = (key: string): Promise<void> => page.keyboard.press(key)
  const type = (text: string): Promise<void> => page.keyboard.type(text)
  await press('Control+2')
  await tabTo(page, page.getByRole('button', { name: 'New plan' }))
  await press('Enter')
  await tabTo(page, page.getByRole('searchbox'))
  await type('isolate')
  await tabTo(page, page.getByRole('button', { name: /^partition/ }))
  await press('Enter')
  await expect(page.locator('[data-fault="partition-1"]')).toBeFocused()
  await press('ArrowLeft')
  await tabTo(page, page.getByLabel('mode'))
  await type('drop')
  await tabTo(page, page.getByRole('tab', { name: 'Fault' }))
  await press('ArrowRight')
  await tabTo(page, page.getByLabel('Election timeout'))
  await type('[200ms, 400ms]')
  await press('Enter')
  await tabTo(page, page.getByRole('tab', { name: 'Cluster' }))
  await press('ArrowRight')
  await tabTo(page, page.getByLabel('Rate', { exact: true }))
  await press('ControlOrMeta+A')
  await type('300/s')
  await press('Enter')
  await expect
    .poll(() => textOf(page))
    .toMatch(/electionTimeout: \[200ms, 400ms\][^]*rate: 300\/s[^]*fault: partition[^]*mode: drop/)

  await tabTo(page, page.getByRole('textbox', { name: 'Plan as YAML' }))
  await press('Control+Enter')
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await press('Control+Shift+Period')
  const result = page.getByRole('button', { name: 'Open the result' })
  await expect(result).toBeVisible()
  await tabTo(page, result)
  await press('Enter')
  await expect(page.getByText('The run was stopped early')).toBeVisible()
  await saveInto(app, data)
  await tabTo(page, page.getByRole('button', { name: 'Save report' }))
  await press('Enter')
  await expect(page.getByRole('menuitem', { name: 'HTML' })).toBeFocused()
  await press('Enter')
  await expect(page.getByText(/^Saved: .*\.html$/)).toBeVisible()
})

test('dragging a bar changes only its time, and undo restores the text to the byte', async ({ lab }) => {
  const { page } = lab
  await page.getByRole('button', { name: 'Experiments' }).first().click()
  await page.getByRole('button', { name: 'Leader crash under load', exact: true }).click()
  await expect.poll(() => textOf(page)).toContain("# The leader's process is killed")
  const before = await textOf(page)
  const bar = page.locator('[data-fault="crash-1"]')
  const box = (await bar.boundingBox())!
  const pxPerS = box.width / 5
  await page.mouse.move(box.x + box.width / 2, box.y + 8)
  await page.mouse.down()
  await page.mouse.move(box.x + box.width / 2 + 2 * pxPerS, box.y + 8, { steps: 5 })
  await page.mouse.up()
  await expect.poll(() => textOf(page)).toBe(before.replace('at: 2s', 'at: 4s'))
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => textOf(page)).toBe(before)

  await bar.focus()
  await page.keyboard.press('Shift+ArrowRight')
  await page.keyboard.press('Control+ArrowRight')
  await expect.poll(() => textOf(page)).toContain('at: 3s, for: 5100ms')
  await expectToFit(lab, 'Planner')
})

test('a dropped file is saved, renamed, copied, deleted and restored, and unsaved changes survive a restart', async ({
  lab: { page, data },
}) => {
  const text =
    '# from a colleague\nfaultline: 1\ntitle: Imported\ntimeline:\n  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }\n'
  await page.keyboard.press('Control+2')
  const files = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([content], 'from mail.yaml'))
    return transfer
  }, text)
  await page.locator('.listing').dispatchEvent('drop', { dataTransfer: files })
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  const file = join(data, 'plans', 'from-mail.yaml')
  expect(readFileSync(file, 'utf8')).toBe(text)

  await page.locator('[data-fault="crash-1"]').press('Delete')
  await expect(page.locator('[data-fault="crash-1"]')).toBeHidden()
  await page.reload()
  await page.getByRole('button', { name: 'Experiments' }).first().click()
  await expect(page.getByText('Unsaved changes')).toBeVisible()
  await expect(page.locator('[data-fault="crash-1"]')).toBeHidden()
  appendFileSync(file, 'seed: 7\n')
  await page.keyboard.press('Control+S')
  await expect(page.getByText('was changed by another program')).toBeVisible()
  await page.getByRole('button', { name: 'Load the file' }).click()
  await expect(page.locator('[data-fault="crash-1"]')).toBeVisible()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()

  await page.getByRole('button', { name: '← Experiments' }).click()
  const names = page.locator('tbody .file')
  const more = async (action: string): Promise<void> => {
    await page
      .getByRole('button', { name: /^More actions/ })
      .first()
      .click()
    await page.getByRole('menuitem', { name: action }).click()
  }
  await more('Rename')
  await page.getByRole('textbox', { name: 'Name' }).fill('night')
  await page.keyboard.press('Enter')
  await expect(names).toHaveText(['night.yaml'])
  await more('Duplicate')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page.getByRole('button', { name: '← Experiments' }).click()
  await expect(names).toHaveText(['night-2.yaml', 'night.yaml'])
  await more('Delete')
  await expect(names).toHaveText(['night.yaml'])
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(names).toHaveText(['night-2.yaml', 'night.yaml'])
  await page.getByRole('searchbox', { name: 'Filter experiments' }).fill('nothing like it')
  await expect(names).toHaveCount(0)
  await page.getByRole('searchbox', { name: 'Filter experiments' }).fill('night-2')
  await expect(names).toHaveText(['night-2.yaml'])
  await names.click() // anywhere in the row
  await expect(page.locator('[data-fault="crash-1"]')).toBeVisible()
})

test('an error in the text keeps the last valid timeline, blocks the run, and is corrected with a click', async ({
  lab: { page },
}) => {
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'Leader crash, quick', exact: true }).click()
  const editor = page.getByRole('textbox', { name: 'Plan as YAML' })
  await editor.press('ControlOrMeta+End')
  await page.keyboard.type('guard: []')
  const run = page.getByRole('button', { name: 'Run', exact: true })
  await expect(run).toBeDisabled()
  await expect(page.getByText('this is the last valid state')).toBeVisible()
  await expect(page.locator('[data-fault="crash-1"]')).toBeVisible()
  await expectAccessible(page)
  await shoot(page, 'planner-error')

  await page.getByRole('button', { name: /Line \d+: / }).click()
  await expect(editor).toBeFocused()
  await page.getByRole('button', { name: 'Use guards' }).click()
  await expect(run).toBeEnabled()
})

test('faults are added, renamed and removed, and the plan stays valid', async ({ lab: { page } }) => {
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'Leader crash under load', exact: true }).click()
  const run = page.getByRole('button', { name: 'Run', exact: true })
  await page.getByRole('button', { name: 'Add fault' }).click()
  await page.getByRole('searchbox').fill('pause')
  await page.getByRole('searchbox').press('Enter')
  await expect(page.locator('[data-fault="pause-1"]')).toBeVisible()
  await page.getByLabel('Repeat').fill('2')
  await page.getByLabel('Repeat').press('Enter')
  await page.getByLabel('Interval').fill('7s')
  await page.getByLabel('Interval').press('Enter')
  await expect(run).toBeEnabled()

  await page.locator('[data-fault="crash-1"]').press('Enter')
  await page.getByLabel('Name').fill('first')
  await page.getByLabel('Name').press('Enter')
  await expect(page.locator('[data-fault="first"]')).toBeVisible()
  await expect.poll(() => textOf(page)).toContain('fault: first')
  await page.locator('[data-fault="first"]').press('Delete')
  await expect(page.locator('[data-fault="first"]')).toBeHidden()
  await expect(run).toBeEnabled()

  await page.getByRole('tab', { name: 'Expectations' }).click()
  const value = page.getByRole('textbox', { name: 'Value' }).first()
  await value.fill('90')
  await value.press('Enter')
  await expect.poll(() => textOf(page)).toContain('is: ">= 90%"')
  await expect(value).toHaveValue('90%')
  await page.getByLabel('Metric').first().selectOption('latency.p99')
  await page.getByLabel('Comparison').first().selectOption('<')
  await expect.poll(() => textOf(page)).toContain('{ metric: latency.p99, is: "< 2s" }')
  await expect(run).toBeEnabled()
})
