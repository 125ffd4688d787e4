/** Which callers get an ambassador of their own, and under which names. */
import type { ResolvedService } from '@shared/descriptions/compose/resolved'
import { expect, it } from 'vitest'
import { planOwnAmbassadors } from '../../../../src-main/applications/compose/own-ambassadors'

/** All others call `db`. A service whose name begins with `migrate` is a step. */
function planned(written: Record<string, ResolvedService>): string[] {
  const services = Object.keys(written).map((name) => ({
    name,
    kind: name.startsWith('migrate') ? 'step' : 'server',
    calls: name === 'db' ? [] : [{ to: 'db' }],
    composed: { key: name, ports: { main: 80 } },
  }))
  const nodes = Object.entries(written).flatMap(([key, { scale = 1 }]) =>
    Array.from({ length: scale }, (_, at) => ({ id: scale > 1 ? `${key}${at + 1}` : key, key })),
  )
  const own = planOwnAmbassadors({ name: 'shop', services: written }, services, nodes)
  expect(new Set(own.map(({ alias }) => alias)).size).toBe(own.length)
  return own.map(({ caller, names }) => `${caller}: ${names.join(' ')}`)
}

it('the only caller needs none, also beside a step or a container in its namespace', () => {
  expect(planned({ db: {}, migrate: {}, web: {}, side: { network_mode: 'service:web' } })).toEqual([])
})

it('each further caller gets one, and so does each further replica', () => {
  expect(planned({ db: {}, web: { scale: 2 }, jobs: {} })).toEqual(['web2: db shop-db-1', 'jobs: db shop-db-1'])
})

it('it gets no name that the caller can’t resolve, or that also leads to another service', () => {
  const db = { networks: { default: { aliases: ['data', 'both'] }, back: { aliases: ['hidden'] } } }
  const web = { networks: { default: { aliases: ['both'] } } }
  expect(planned({ db, web, jobs: {} })).toEqual(['jobs: db data shop-db-1'])
})

it('their number has a bound', () => expect(planned({ db: {}, web: { scale: 100 } })).toHaveLength(24))
