/** Plans for a small system of services, which is never started. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../../../src-main/applications/loading/read-system'
import { newFolder } from '../../../folder'

const SHOP = `system: 1
name: Shop
services:
  web: { run: node web.mjs, env: { PAYMENTS: "http://\${payments}", DB: "\${db}" } }
  payments: { run: node payments.mjs, replicas: 2, env: { BANK: "http://\${bank}" } }
  bank: { run: node bank.mjs }
  db: { run: node db.mjs }
requests: { order: POST /orders }
`

/** Parses a plan with one entry in its timeline. Call it inside a test. */
export function planOfShop(entry: string): ReturnType<typeof parsePlan> {
  const folder = newFolder()
  writeFileSync(join(folder, 'shop.yaml'), SHOP)
  const text = `faultline: 1\ntitle: T\nseed: 7\ncluster: { system: ./shop.yaml }\ntimeline:\n  - ${entry}\n`
  return parsePlan(text, systemsFrom(folder))
}

/** The same shop as a compose project in which `payments` is a local process. Its outline needs no Compose. */
export function planOfContainers(entry: string, store = 'db'): ReturnType<typeof parsePlan> {
  const service = (name: string, calls: string[], more: object = { isContainer: true }) => ({
    ...{ name, calls, replicas: 1, speaks: 'http', control: 'signals', isLed: false },
    ...more,
  })
  const services = [
    service('web', ['payments', store]),
    service('payments', ['bank'], { replicas: 2 }),
    service('bank', []),
    service(store, [], { isContainer: true, speaks: 'tcp' }),
  ]
  const outline = { services, requests: [{ name: 'order', isRead: false, to: 'web' }] }
  const cluster = JSON.stringify({ system: './compose.yaml', outline })
  return parsePlan(`faultline: 1\ntitle: T\nseed: 7\ncluster: ${cluster}\ntimeline:\n  - ${entry}\n`, noDescriptions)
}
