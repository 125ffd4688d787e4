/** A check-up blames a failed login, and not the routes of the requests that waited for it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newFolder } from '../../folder'
import { checkedUp, type Drawn } from './drawn'
import { drawTimeouts } from './drawn-facts'

const SYSTEM = `system: 1
name: Menu
services:
  api: { run: node api.js, env: { DB: "\${db}" } }
  db: { run: node db.js }
requests:
  login: { to: api, http: POST /login, keep: token, setup: true }
  menu: { to: api, http: GET /menu, headers: { Authorization: "Bearer \${token}" } }
  health: { to: api, http: GET /healthz, headers: { Authorization: "Bearer \${token}" } }
`
const LOCKED_OUT: Drawn = {
  requests: {
    login: { good: 0, error: { error: 'login failed: 401', requests: 45 } },
    menu: { total: 1, good: 0, unsent: 44, error: { error: '401', status: 401, requests: 1 } },
    health: { total: 6, good: 6, availability: 1, unsent: 45 },
  },
  withUnsent: { 'unavailability.longest': 4_000, availability: 0.1 },
}

/** A login only prepares other requests, so the measurement lists its calls only among the uses. */
const menu = [{ link: 'api->db' }]
const MEASURED = drawTimeouts({ login: menu, menu }, { requests: drawTimeouts({ menu }).requests })
const DRAWN: Record<string, Drawn> = { 'db-down': LOCKED_OUT, timeouts: { more: { timeouts: MEASURED } } }

async function checked(promises = '') {
  const file = join(newFolder(), 'system.yaml')
  writeFileSync(file, SYSTEM + promises)
  return checkedUp(file, (id) => DRAWN[id], { only: ['db-down'], isStrict: true })
}

it('the login is the weakness, and nothing is said of a route that only waits for it', async () => {
  const { result, row } = await checked()
  expect(result.weaknesses).toMatchObject([{ id: 'hard-dependency:db', confirmed: true, requests: ['login', 'menu'] }])
  expect(`${row('db-down').sentence}`).toMatch(/^For 4 s, no login requests succeeded in time[^;]*$/)
  expect(result.matrix!.requests).toEqual([
    { name: 'login', cells: ['needed'] },
    { name: 'menu', cells: ['needed'] },
    { name: 'health', cells: ['not-seen'] },
  ])
  expect([result.likely_needs, result.answer]).toEqual([{ login: ['db'], menu: ['db'] }, 'failed'])
})

it('a login may fail without a service that it needs', async () => {
  const { result } = await checked('promises: { needs: { login: [db], menu: [db] } }')
  expect(result.weaknesses!.map(({ id }) => id)).toEqual([])
  expect(result.answer).toBe('passed')
})
