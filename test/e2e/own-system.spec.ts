/** A new user's way from a Procfile to a result, with nothing but the window. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { parse } from 'yaml'
import { inRoot } from '../../src-main/setup/places.mjs'
import { expectAccessible } from './axe'
import { answerWith, expect, newestResult, shoot, testInChinese, testInSharedWindow as test } from './lab'
import { expectToFit } from './layout'
import { chooseMore, paste } from './screens'

async function tryIt(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Try', exact: true }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Run them' }).click()
}

test('a Procfile becomes a tried description, a plan and a result, and starts a check-up', async ({ lab }) => {
  const { page, data } = lab
  const shop = join(data, 'shop')
  cpSync(inRoot('resources', 'systems', 'shop'), shop, { recursive: true })
  writeFileSync(join(shop, 'system.yaml'), 'of the user\n')
  const trial = page.getByRole('region', { name: 'Trial' })
  const problems = page.getByRole('list', { name: 'Problems' })

  await page.getByRole('button', { name: 'Describe your system' }).click()
  await answerWith(lab, join(shop, 'Procfile'))
  await page.getByRole('button', { name: 'Choose files…' }).click()
  await expect(page.locator('[data-service]')).toHaveCount(5)
  await expect(page.locator('[data-link="orders->payments"]')).toBeAttached()
  await expect(problems).toContainText('TODO Replace this with the requests')
  expect(readFileSync(join(shop, 'system.yaml'), 'utf8')).toBe('of the user\n')
  await shoot(page, 'own-draft')

  await page.getByRole('button', { name: 'Try', exact: true }).click()
  const question = page.getByRole('dialog', { name: 'Run the commands of shop?' })
  await expect(question).toContainText(`node gateway.mjs (runs in ${shop})`)
  await question.getByRole('button', { name: 'Run them' }).click()
  await expect(trial).toContainText('does not work as described yet')
  await expect(trial.locator('[data-outcome="failed"]')).toContainText('no such route')
  await expect(trial.locator('[data-outcome="failed"]')).toBeInViewport()
  await problems.getByRole('button', { name: /404.*Check the method and the path/ }).click()
  await expect(page.locator('.cm-activeLine')).toContainText('http: GET /')
  await expectToFit(lab, 'own-failed')
  await expectAccessible(page)
  await trial.getByRole('tab', { name: 'Logs' }).click()
  await expect(page.locator('[data-log="gateway"]')).toContainText('GET / failed: no such route')
  await shoot(page, 'own-logs')
  await trial.getByRole('tab', { name: 'Steps' }).click()

  await page.getByRole('button', { name: 'Add requests…' }).click()
  await page
    .getByRole('textbox', { name: 'Requests' })
    .fill('POST /orders {"item": "tea"}\nGET /orders/${id}\nGET /products/tea')
  await expectAccessible(page)
  await shoot(page, 'own-requests')
  await page.getByRole('button', { name: 'Add', exact: true }).click()
  await expect(problems).toBeHidden()
  await page.getByRole('button', { name: 'Try', exact: true }).click()
  await expect(question.getByRole('group', { name: 'Changes' })).toContainText('POST /orders')
  await expect(question.getByText('node gateway.mjs')).toBeHidden()
  await expectAccessible(page)
  await expectToFit(lab, 'own-trust-changes')
  await question.getByText(/^Everything that it runs/).click()
  await expect(question.getByText('node gateway.mjs')).toBeVisible()
  await question.getByRole('button', { name: 'Run them' }).click()
  await expect(trial).toContainText('The system works as described.')
  await expect(trial).toContainText('"status":"paid"')
  await shoot(page, 'own-works')

  await chooseMore(page, 'New plan')
  const run = page.getByRole('button', { name: 'Run', exact: true })
  await expect(run).toBeEnabled()
  await expect(page.locator('[data-fault="payments-hangs"]')).toBeVisible()
  await shoot(page, 'own-plan')
  // The whole plan takes two minutes, so only two of its faults stay.
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  const lines = readFileSync(join(data, 'plans', 'shop-under-faults.yaml'), 'utf8').split('\n')
  const kept = lines.filter((line) => !/\b(?:id|fault): \w+-/.test(line) || /payments-(?:hangs|503)/.test(line))
  const starts = ['at: 0s', 'at: 8s']
  await paste(
    page,
    kept
      .join('\n')
      .replace(/at: \d+s/g, () => starts.shift()!)
      .replace(/faults: \d+s/, 'faults: 12s'),
  )
  await expect(page.locator('[data-fault="orders-slow"]')).toBeHidden()
  await run.click()
  await expect(page.locator('.headline')).toBeVisible()
  const { report } = await newestResult(page)
  expect(report).toMatchObject({ end: 'COMPLETED', host: { system: 'shop' } })
  await shoot(page, 'own-result')
  await page.locator('[data-id="expectations"] > summary').click()
  const orders = page.locator('[data-table="expectations"] tbody tr').filter({ hasText: 'post_orders' })
  for (const fault of ['the partition on orders→payments', 'the HTTP error on orders→payments'])
    await expect(orders.filter({ hasText: fault })).toContainText('not met')

  await page.getByRole('button', { name: 'Home' }).click()
  await expect(page.getByRole('button', { name: 'Open “shop”' })).toBeVisible()
  await shoot(page, 'own-home')
  await page.getByRole('button', { name: 'Open “shop”' }).click()
  await expect(page.getByRole('region', { name: 'Weaknesses' })).toContainText('No check-up yet')
  await expectAccessible(page)
  await expectToFit(lab, 'own-overview')
  await page.getByRole('button', { name: 'Start check-up' }).click()
  const stop = page.getByRole('button', { name: 'Stop', exact: true })
  await expect(page.locator('nav [aria-current]')).toContainText('Systems')
  await expect(stop).toBeVisible()
  await shoot(page, 'own-checkup')
  await stop.click()
  await expect(page.getByRole('button', { name: /^Stop/ })).toBeHidden()
  await expect(page.getByRole('region', { name: 'Services and links' })).toContainText('Unfinished check-up')
  await expect(page.getByRole('button', { name: 'Continue' })).toBeVisible()
})

test('the editor completes, points at errors, keeps unsaved text, and asks before it replaces a changed file', async ({
  lab,
}) => {
  const { page, data } = lab
  const [file, editor] = [join(data, 'system.yaml'), page.locator('.cm-content')]
  const problems = page.getByRole('list', { name: 'Problems' })
  await page.keyboard.press('Control+d')
  await expectAccessible(page)
  await shoot(page, 'own-starts')
  await answerWith(lab, data)
  await page.getByRole('button', { name: 'A service with database and cache…' }).click()
  await expect(page.locator('[data-link="web->db"]')).toBeAttached()
  await page.getByRole('tab', { name: 'Description' }).click()

  const head = 'system: 1\nname: Mine\nrequests: { home: GET / }\nservices:\n  web:\n    run: ./absent\n'
  await paste(page, `${head}    replcas: 2\n    `)
  await expect(problems).toContainText(/Line 7.*replcas/)
  await expect(page.getByRole('button', { name: 'Try', exact: true })).toBeDisabled()
  await page.keyboard.type('rea')
  await expect(page.getByRole('option', { name: /^ready.*GET \/health/ })).toBeVisible()
  await shoot(page, 'own-completion')

  await paste(page, head)
  await page.reload()
  await page.getByRole('button', { name: /^Open “faultline-e2e/ }).click()
  await expect(editor).toContainText('./absent')
  writeFileSync(file, '# of another editor\n')
  await page.getByRole('button', { name: 'Try', exact: true }).click()
  await expect(page.getByText('The file has changed')).toBeVisible()
  expect(readFileSync(file, 'utf8')).toBe('# of another editor\n')
  await page.getByRole('button', { name: 'Overwrite' }).click()
  await expect.poll(() => readFileSync(file, 'utf8')).toBe(head)
  await tryIt(page)
  await expect(problems).toContainText(/Line 6.*absent/)

  await paste(page, head.replace('./absent', `node -e "console.log('warming up'); setInterval(() => 0, 1000)"`))
  await tryIt(page)
  await page.getByRole('tab', { name: 'Logs' }).click()
  await expect(page.locator('[data-log="web"]')).toContainText('warming up')
  await page.getByRole('button', { name: 'Stop' }).click()
  await expect(page.getByText('The trial was stopped.')).toBeVisible()
})

testInChinese('the copy of an example works at once, and starts the playground', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+d')
  await page.getByRole('button', { name: '有 leader 的集群' }).click()
  await page.getByRole('tab', { name: '描述文件' }).click()
  await page.locator('.cm-content').press('Control+Enter')
  await page.getByRole('button', { name: '允许执行' }).click()
  await expect(page.getByText('系统与描述一致。')).toBeVisible()
  await expectToFit(lab, 'zh-own-cluster')
  await page.getByRole('tab', { name: '拓扑图' }).click()
  await expectToFit(lab, 'zh-own-overview')
  await page.getByRole('button', { name: '自由实验' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await page.getByRole('button', { name: '停止', exact: true }).click()
  await expect
    .poll(() => page.evaluate(() => window.faultline.call('run:current', {})))
    .toMatchObject({ value: { run: null } })
})

test('a package.json gets a health check, a server and fewer requests from forms alone', async ({ lab }) => {
  const { page, data } = lab
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const saved = () => parse(readFileSync(join(data, 'system.yaml'), 'utf8'))
  writeFileSync(join(data, 'package.json'), '{ "scripts": { "start": "node web.js" } }')
  await button('Describe your system').click()
  await answerWith(lab, join(data, 'package.json'))
  await button('Choose files…').click()
  await button('Add requests…').click()
  await page.getByRole('textbox', { name: 'Requests' }).fill('POST /orders {}\nGET /orders/${id}\nGET /ads')
  await button('Add').click()

  await button('Edit services…').click()
  const save = page.getByRole('dialog').getByRole('button', { name: 'Save' })
  await page.getByLabel('Port', { exact: true }).fill('eighty')
  await expect(save).toBeDisabled()
  await page.getByLabel('Port', { exact: true }).clear()
  await page.getByLabel('Health check').fill('GET /health')
  await page.getByLabel('Add a server…').selectOption('valkey / redis')
  await expectAccessible(page)
  await shoot(page, 'own-services')
  await save.click()
  await expect
    .poll(() => saved().services)
    .toEqual({
      web: { run: 'npm start', ready: 'GET /health', env: { REDIS_URL: '${cache.url}' } },
      cache: { use: 'valkey' },
    })

  await page.getByRole('tab', { name: 'Requests' }).click()
  await button('Remove post_orders').click() // another request needs its id
  await expect(page.getByRole('alert')).toContainText('post_orders was not changed')
  await button('Remove get_ads').click()
  await page.getByLabel('Send get_orders').uncheck()
  await expectAccessible(page)
  await expect.poll(() => saved().requests.get_orders.weight).toBe(0)
  expect(Object.keys(saved().requests)).toEqual(['post_orders', 'get_orders'])
})

test('a draft takes a Procfile with an OpenAPI file, and Add requests a collection with its environment', async ({
  lab,
}) => {
  const { page, data } = lab
  const file = (name: string, content: string | object): string => {
    writeFileSync(join(data, name), typeof content === 'string' ? content : JSON.stringify(content))
    return join(data, name)
  }
  const api = { openapi: '3.1.0', paths: { '/pets': { get: { operationId: 'listPets' } } } }
  await page.getByRole('button', { name: 'Describe your system' }).click()
  await answerWith(lab, file('Procfile', 'web: node web.js\n'), file('openapi.json', api))
  await page.getByRole('button', { name: 'Choose files…' }).click()
  await page.getByRole('tab', { name: 'Description' }).click()
  await expect(page.locator('.cm-content')).toContainText('listPets')

  await page.getByRole('button', { name: 'Add requests…' }).click()
  const choose = async (...paths: string[]): Promise<void> => {
    const chooser = page.waitForEvent('filechooser')
    await page.getByRole('button', { name: 'Add from files…' }).click()
    await (await chooser).setFiles(paths)
  }
  const environment = file('local.json', { values: [{ key: 'base', value: 'http://localhost:3000/v2' }] })
  await choose(environment)
  await expect(page.getByRole('alert')).toContainText('Name its collection too')
  await shoot(page, 'own-files')
  await choose(file('shop.json', { info: {}, item: [{ name: 'View', request: '{{base}}/orders' }] }), environment)
  await expect(page.locator('.cm-content')).toContainText('GET /v2/orders')
  await expect(page.getByRole('list', { name: 'Problems' })).toBeHidden()
})
