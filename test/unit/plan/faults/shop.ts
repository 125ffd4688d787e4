/** Plans for a small system of services, which is never started. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parsePlan } from '@shared/plan/parse'
import { systemsFrom } from '../../../../src-main/engine/plans'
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
