/** What the system's own reading requests show of a write, and what the judge makes of that. */
import { describe, expect, it } from 'vitest'
import { translated } from '@shared/languages/translated'
import { Views } from '../../../src-main/call-by-call/attempts/views'
import { isSafeToVary, listFields, varyField } from '../../../src-main/load/named/fields'
import type { HeldRequest } from '../../../src-main/load/named/sender'
import { call, lostAnswer, lostCall, Run, sent } from './recorded-attempts'

const update = call('app->db INSERT INTO edits')
const clear = call('app->queue DEL page:*')
const TITLE = 'a new title'

/** Returns the changes of a reading request that gives these answers in turn. A number is a status without a body. */
async function viewed(...answers: (object | string | number)[]) {
  const request = { fields: [{ name: 'title', value: TITLE }], viewOf: (name: string) => ({ name }) } as HeldRequest
  const view = async () => {
    const body = answers.length > 1 ? answers.shift()! : answers[0]!
    const status = typeof body === 'number' ? body : 200
    const answer = { outcome: status === 200 ? ('ok' as const) : ('fail' as const), status, tookMs: 1 }
    if (typeof body === 'object' && 'location' in body) return { answer, text: '', json: undefined, ...body }
    return {
      answer,
      ...(typeof body === 'object' ? { text: JSON.stringify(body), json: body } : { text: `${body}`, json: undefined }),
    }
  }
  const views = new Views(request, ['page'], { learnViews: async () => undefined, view }, new Map())
  await views.begin(answers.length > 2)
  return { views: await views.changes({ sent: new Set([TITLE]), nowMs: Date.now() }, async () => false) }
}

const placesIn = ({ views }: Awaited<ReturnType<typeof viewed>>) => views[0]?.cells.map(({ column }) => column)

describe('a reading request', () => {
  it('shows numbers, texts, the lengths of lists, and the values that were sent', async () => {
    const changes = await viewed({ n: 1, by: 'a', all: [] }, { n: 2, by: 'b', all: [TITLE] })
    expect(placesIn(changes)).toEqual(['(sent title)', 'n', 'by', 'all[]'])
  })

  it('shows the sums of the numbers in a list, also if they are written as texts', async () => {
    const board = (votes: string) => ({
      top: [
        { name: 'joy', votes },
        { name: 'tea', votes: '2' },
      ],
    })
    const { views } = await viewed(board('3'), board('4'))
    expect(views[0]!.cells).toMatchObject([{ column: 'sum(top[].votes)', from: 5, to: 6 }])
  })

  it('shows only the values that were sent if it is a page', async () => {
    expect(placesIn(await viewed('<p>token 1', `<p>token 2, ${TITLE}`))).toEqual(['(sent title)'])
  })

  it('shows where it redirects to', async () => {
    expect(placesIn(await viewed({ location: '/old' }, { location: `/${TITLE}` }))).toEqual([
      '(sent title)',
      '(Location)',
    ])
  })

  it('is asked until it is final before another one can refresh its cache', async () => {
    const asked: string[] = []
    const view = async ({ name }: { name: string }) => {
      asked.push(name)
      return { answer: { outcome: 'ok' as const, status: 200, tookMs: 1 }, text: '', json: undefined }
    }
    const request = { fields: [], viewOf: (name: string) => ({ name }) } as unknown as HeldRequest
    const views = new Views(request, ['page', 'stats'], { learnViews: async () => undefined, view }, new Map())
    await views.changes({ sent: new Set(), nowMs: Date.now() }, async () => asked.length < 3)
    expect(asked).toEqual(['page', 'page', 'page', 'stats'])
  })

  it('leaves out what also changes without a write', async () => {
    expect(placesIn(await viewed({ id: 1, n: 0 }, { id: 2, n: 0 }, { id: 3, n: 1 }))).toEqual(['n'])
  })

  it('shows a deletion, and nothing if it fails', async () => {
    expect(placesIn(await viewed({ n: 1 }, 404))).toEqual(['(found)'])
    expect(placesIn(await viewed({ n: 1 }, 503))).toBeUndefined()
  })
})

describe('the judge', async () => {
  const [fresh, stale] = [await viewed({ title: 'old' }, { title: TITLE }), await viewed({ title: 'old' })]
  const usual = sent(200, [update, clear], { edits: 1 }, fresh)
  const forgetful = (views: object) => sent(200, [update, lostCall(clear)], { edits: 1 }, views)

  it('finds a cache that keeps the old value, although the store has the new one', () => {
    const { findings, evidence } = new Run().learns('edit', usual).confirms(forgetful(stale)).judged()
    expect(findings).toMatchObject([{ kind: 'lost', differences: [{ kind: 'shown', at: 'page' }] }])
    expect(evidence).toContain('the answer to page does not show the title that was sent')
    expect(translated(findings[0]!.remedy)).toContain('cache')
  })

  it('finds nothing if it shows the write, or could not be asked', () => {
    for (const views of [fresh, { views: [] }])
      expect(new Run().learns('edit', usual).tries(forgetful(views)).judged().tally).toEqual({ fine: 1 })
  })

  it('names one that has failed after a fault', () => {
    const { notSeen } = new Run()
      .learns('edit', usual)
      .tries(forgetful({ views: [] }))
      .judged()
    expect(notSeen).toContain('After 1 fault on edit, page failed, so what users read was not judged.')
  })

  it('calls an answer without content wrong, and not lost, if its id leads nowhere', () => {
    const asNew = (changes: typeof fresh) => ({
      views: changes.views.map((view) => ({ ...view, isNew: true as const })),
    })
    const run = new Run().learns('add', sent(201, [update, clear], { edits: 1 }, asNew(fresh)))
    run.confirms(sent(201, [update, lostCall(clear)], { edits: 1 }, { ...asNew(stale), shape: '{id:null}' }))
    expect(run.judged().findings).toMatchObject([{ kind: 'wrong-answer' }])
  })

  it('finds a logout after which the user is still let in, and takes no other refusal for a loss', async () => {
    const refused = await viewed({ title: 'old' }, 401)
    const logout = new Run().learns('logout', sent(200, [update, clear], { edits: 1 }, refused))
    expect(logout.confirms(forgetful(stale)).judged().evidence).toContain('page is still allowed')
    const judged = new Run().learns('edit', usual).tries(forgetful(refused)).judged()
    expect(judged).toMatchObject({ tally: { fine: 1 }, notSeen: expect.stringContaining('page failed') })
  })

  it('drops a place that a request without a fault does not change either', () => {
    const run = new Run().learns('edit', usual).tries(forgetful(stale))
    const judged = run.tries({ ...usual, ...stale }).judged()
    expect(judged).toMatchObject({ findings: [], tally: { fine: 1 } })
    expect(judged.notSeen).toContain('it differs between requests without a fault')
  })

  it('does not take an intended key or table for the reading request of the same name', () => {
    const run = new Run().learns('edit', usual, { intended: [{ effect: 'page', because: 'it is a cache' }] })
    expect(run.confirms(forgetful(stale)).judged().findings).toHaveLength(1)
  })

  it('does not report again what is declared as intended for the store', () => {
    const run = new Run().learns('edit', usual, { intended: [{ effect: 'edits', because: 'it is on purpose' }] })
    run.confirms(sent(200, [lostCall(update), clear], {}, stale))
    expect(run.judged()).toMatchObject({ findings: [], intended: [{}] })
  })

  it('sees a debit that a service without a readable store has made twice', async () => {
    const debit = call('app->bank POST /debits', { fingerprints: { request: {}, answer: {} } })
    const twice = (views: object) => sent(200, [lostAnswer(debit), debit], {}, views)
    const run = new Run().learns('pay', sent(200, [debit], {}, await viewed({ balance: 100 }, { balance: 70 })))
    const { evidence } = run.confirms(twice(await viewed({ balance: 100 }, { balance: 40 }))).judged()
    expect(evidence).toContain('balance in the answer to page went from 100 to 40 (70 without the fault)')
  })

  it('calls a write inconclusive if nothing shows it, and says what would help', () => {
    const read = call('app->db SELECT name FROM users')
    const run = new Run().learns('vote', sent(200, [read])).tries(sent(500, [lostCall(read)]))
    const judged = run.judged({ faults: [{ link: read.link, call: read.call, nth: 1, fault: 'lost-call' }] })
    expect(judged.whyInconclusive).toBe('no effect of vote can be seen')
    expect(judged.notSeen).toContain('Add a request that reads what it writes')
  })
})

it('one value of a request can be varied, and all else keeps its bytes', () => {
  const request = {
    path: '/pay?fee=1.50&to=a%20b',
    body: '{ "id": 12345678901234567890, "tags": ["a\\":1"], "note": "x" }',
  }
  expect(listFields(request).map(({ name }) => name)).toEqual(['fee', 'to', 'id', 'note'])
  expect(varyField(request, 0)).toEqual({ ...request, path: '/pay?fee=2.50&to=a%20b' })
  expect(varyField(request, 3)).toEqual({ ...request, body: request.body.replace('"x"', '"xx"') })
  expect(varyField({ path: '/', body: 'qty=1&sku=a' }, 0).body).toBe('qty=2&sku=a')
})

it('only amounts and free texts are varied', () => {
  const body = {
    qty: 1,
    note: 'a gift',
    title: 'Draft',
    tokens: 1,
    accountId: 7,
    mail: 'Ann <ann@example.com>',
    hook: 'http://hooks',
    host: 'hooks',
    port: 80,
    password: 'a b',
    tel: 4155550123,
  }
  const safe = listFields({ path: '/', body: JSON.stringify(body) }).filter(isSafeToVary)
  expect(safe.map(({ name }) => name)).toEqual(['qty', 'note', 'title', 'tokens'])
})
