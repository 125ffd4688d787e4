/** The section `load.client` of a plan, and its page in the handbook. `bad/client.yaml` has the mistakes. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const HEAD = 'faultline: 1\ntitle: T\nexpect: [{ metric: lost_writes, is: "== 0" }]\n'
const parse = (client: string) => parsePlan(`${HEAD}load: { client: ${client} }`, noDescriptions)
const clientOf = (text: string) => parse(text).plan?.loads[0]?.client

describe('the policies of a client group', () => {
  it('are absent by default', () => {
    expect(clientOf('{}')).toEqual({ connectTimeoutMs: 1000, readTimeoutMs: 3000, pool: null })
  })

  it('have default parameters', () => {
    expect(
      clientOf(
        '{ retry: {}, breaker: {}, bulkhead: { size: 8 }, rateLimit: { rate: 50/s }, hedge: { after: 40ms }, fallback: local }',
      ),
    ).toMatchObject({
      retry: { times: 2, backoff: 'exponential', waitMs: 100, maxWaitMs: 5000, jitter: 'full', budget: null },
      breaker: { failures: 0.5, of: 20, openMs: 2000 },
      bulkhead: { size: 8, queue: 0 },
      rateLimit: { ratePerS: 50, burst: 1, waitMs: 0 },
      hedge: { afterMs: 40 },
      fallback: 'local',
    })
    expect(
      clientOf('{ retry: { times: 5, backoff: fixed, wait: 1s, jitter: none, budget: 10% } }')?.retry,
    ).toMatchObject({ times: 5, backoff: 'fixed', waitMs: 1000, jitter: 'none', budget: 0.1 })
  })
})

describe('the page of client policies in the handbook', () => {
  const file = new URL('../../../resources/handbook/reference/clients.md', import.meta.url)

  it('shows valid plans', () => {
    const examples = [...readFileSync(file, 'utf8').matchAll(/^ {2}client: (\{.*\})/gm)].map(
      ([, example = '']) => example,
    )
    expect(examples.length).toBeGreaterThanOrEqual(1)
    for (const example of examples) expect(parse(example).problems, example).toEqual([])
  })
})
