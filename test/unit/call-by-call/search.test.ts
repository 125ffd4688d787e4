/** Which attempts the search asks for, against a model of a service. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Attempt } from '@shared/run/records/attempt'
import { judgeEffects } from '../../../src-main/call-by-call/search/judge'
import { describeUnrest } from '../../../src-main/call-by-call/search/rest'
import { nextAttempt } from '../../../src-main/call-by-call/search/search'
import { surveyOf } from '../../../src-main/call-by-call/search/survey'
import { type Handler, nameOf, orElse, planWith, search, sentTo, withFaults } from './model-service'

const plan = planWith()
const tried = (handle: Handler, section?: string): string[] =>
  withFaults(search({ handle }, planWith(section))).map(nameOf)
const stepOf = (attempt: Attempt): string =>
  attempt.kind === 'idle' ? 'idle' : `${nameOf(attempt) || 'plain'}, ${attempt.until}`
const beforeFaults = (attempts: Attempt[]): string[] =>
  attempts.slice(0, attempts.indexOf(withFaults(attempts)[0]!)).map(stepOf)

const reads: Handler = (web) => web.read('shows')
/** A second sending of the same order has the same key, so it is charged once. */
const charges: Handler = (web) => web.post('pay', 'key')

describe('learning', () => {
  it('watches the idle system before and after the footprint, and only the first sending for long', () => {
    const quiet = Array<string>(3).fill('plain, quiet')
    expect(beforeFaults(search({ handle: charges }))).toEqual(['idle', 'plain, settled', ...quiet, 'idle'])
  })

  it('goes on until the footprint repeats, and breaks no call that only the first sending makes', () => {
    const attempts = search({
      handle(web, sending) {
        if (sending === 1) web.insert('customers')
        charges(web, sending)
      },
    })
    expect(beforeFaults(attempts).filter((step) => step === 'plain, settled')).toHaveLength(2)
    expect(withFaults(attempts).map(nameOf).join()).not.toContain('customers')
  })

  it('ends although no two sendings leave the same', () => {
    const attempts = search({
      handle(web, sending) {
        charges(web, sending)
        web.insert(`day_${sending}`)
      },
    })
    expect(beforeFaults(attempts).length).toBeLessThanOrEqual(10)
  })

  it('breaks nothing of a request that fails without a fault', () => {
    const attempts = search({
      handle(web) {
        web.read('shows')
        throw new Error('sold out')
      },
    })
    expect(withFaults(attempts)).toEqual([])
    expect(judgeEffects(plan, attempts).inconclusive).not.toBeNull()
  })
})

describe('single faults', () => {
  it('lose each call and each answer, those of writes first, and kill only after a change that stays', () => {
    const names = tried((web) => {
      web.read('shows')
      web.read('shows')
      web.transaction('orders')
    })
    const losing = (...calls: string[]): string[] =>
      ['lost-call', 'lost-answer'].flatMap((fault) => calls.map((call) => `${fault} db ${call}`))
    expect([...new Set(names)]).toEqual([
      ...losing('INSERT INTO orders'),
      ...losing('COMMIT'),
      'kill-caller db COMMIT',
      ...losing('SELECT * FROM shows', 'SELECT * FROM shows 2'),
      ...losing('BEGIN'),
    ])
  })

  it('kill after the faults on reads once a restart has been slow', () => {
    const attempts = search(
      {
        handle(web, sending) {
          reads(web, sending)
          charges(web, sending)
          web.post('spare', 'key')
        },
      },
      planWith('{ requests: [order] }'),
    )
    const next = (tookMs: number) => {
      const at = attempts.findIndex((one) => one.kind === 'request' && one.faults[0]?.fault === 'kill-caller')
      const later = attempts.findIndex(
        (one, index) => index > at && one.kind === 'request' && one.faults[0]?.link === 'web->spare',
      )
      return nextAttempt(plan, attempts.slice(0, later).with(at, { ...attempts[at]!, tookMs }))
    }
    expect(next(100)).toMatchObject({ faults: [{ fault: 'kill-caller' }] })
    expect(next(20_000)).toMatchObject({ faults: [{ call: 'SELECT * FROM shows' }] })
  })

  it('hit housekeeping last', () => {
    const names = tried((web) => {
      web.read('settings', { kind: 'housekeeping' })
      web.transaction('orders')
    })
    expect(names.slice(-2)).toEqual(['lost-call', 'lost-answer'].map((fault) => `${fault} db SELECT * FROM settings`))
  })

  it('are tried once if they are harmless', () => {
    expect(tried(charges)).toEqual(['lost-call', 'lost-answer', 'kill-caller'].map((one) => `${one} pay POST /charges`))
  })

  it('are silent if the plan says so, except for a kill', () => {
    const attempts = withFaults(search({ handle: charges }, planWith('{ requests: [order], as: silence }')))
    expect(attempts.map(({ faults }) => faults[0]!.as)).toEqual(['silence', 'silence', undefined])
  })

  it('include a silent answer to each write on a link that is named as late', () => {
    const handle: Handler = (web) => [reads(web), charges(web)].at(-1)
    const late = (link: string) =>
      withFaults(search({ handle }, planWith(`{ requests: [order], late: [${link}] }`))).filter(
        ({ faults }) => faults[0]!.as,
      )
    expect(late('web->pay').map(nameOf)).toEqual(['lost-answer pay POST /charges'])
    expect(late('web->db')).toEqual([])
  })

  it('spare the calls of the idle system', () => {
    const attempts = search({ handle: charges, background: (web) => web.insert('heartbeats') })
    expect(withFaults(attempts).map(nameOf)).toEqual(tried(charges))
    expect(judgeEffects(plan, attempts).background).toEqual([{ link: 'web->db', call: 'INSERT INTO heartbeats' }])
  })

  it('are tried twice if they miss, and are then listed', () => {
    const attempts = search({
      handle(web, sending) {
        if (sending <= 4) web.read('shows') // it is cached from then on
        charges(web, sending)
      },
    })
    const missed = ['lost-call db SELECT * FROM shows', 'lost-answer db SELECT * FROM shows']
    const onRead = withFaults(attempts).filter(({ faults }) => faults[0]!.link === 'web->db')
    expect(onRead.map(nameOf)).toEqual(missed.flatMap((name) => [name, name]))
    expect(judgeEffects(plan, attempts).not_hit.map(nameOf)).toEqual(missed)
  })
})

describe('a suspicion', () => {
  const swallows: Handler = (web) =>
    orElse(
      () => web.post('pay', 'key'),
      () => undefined,
    )

  it('is confirmed at once, by a control and a long watch', () => {
    const attempts = search({ handle: swallows })
    const at = attempts.indexOf(withFaults(attempts)[0]!)
    const fault = 'lost-call pay POST /charges'
    expect(attempts.slice(at, at + 3).map(stepOf)).toEqual([`${fault}, quiet`, 'plain, quiet', `${fault}, settled`])
    expect(judgeEffects(plan, attempts).findings.map((one) => [one.kind, nameOf(one)])).toEqual([['lost', fault]])
  })

  it('that shows only once is no finding', () => {
    const attempts = search({ handle: (web, sending) => (sending === 5 ? swallows : charges)(web, sending) })
    const { findings, requests } = judgeEffects(plan, attempts)
    expect([findings, requests[0]!.faults.unconfirmed]).toEqual([[], 1])
  })

  it('is no finding if the controls are wrong too', () => {
    const attempts = search(
      {
        handle(web, sending) {
          charges(web, sending)
          if (sending < 5) web.transaction('orders')
        },
      },
      planWith('{ requests: [order], faults: [{ link: web->pay, call: POST /charges, fault: lost-answer }] }'),
    )
    expect(judgeEffects(plan, attempts).findings).toEqual([])
  })
})

describe('a call that only a fault brings about', () => {
  const pairs = (names: string[]): string[] => [...new Set(names.filter((name) => name.includes('+')))]

  it('is broken in turn if it is a fallback', () => {
    expect(
      pairs(
        tried((web) =>
          orElse(
            () => web.get('pay'),
            () => web.get('spare'),
          ),
        ),
      ),
    ).toEqual(['lost-call pay GET /prices + lost-call spare GET /prices'])
  })

  it('is broken in turn if it is a retry, and the finding has both faults and no more', () => {
    const attempts = search({
      handle: (web) =>
        orElse(
          () => web.post('pay', 'key'),
          () =>
            orElse(
              () => web.post('pay', 'key'),
              () => undefined,
            ),
        ),
    })
    const both = 'lost-call pay POST /charges + lost-call pay POST /charges 2'
    expect(judgeEffects(plan, attempts).findings.map((one) => [one.kind, nameOf(one)])).toEqual([['lost', both]])
  })

  it('is broken at the first write and at the COMMIT if it is a transaction', () => {
    const names = tried((web) =>
      orElse(
        () => web.get('pay'),
        () => web.transaction('errors', 'alerts', 'tickets'),
      ),
    )
    expect(new Set(pairs(names).map((name) => name.split(' db ')[1]))).toEqual(
      new Set(['INSERT INTO errors', 'COMMIT']),
    )
  })

  it('is left alone if the first fault already shows a bug', () => {
    const names = tried((web) =>
      orElse(
        () => web.post('pay'),
        () => web.post('pay'),
      ),
    )
    expect(names).toContain('lost-answer pay POST /charges')
    expect(pairs(names).filter((name) => name.startsWith('lost-answer'))).toEqual([])
  })

  it('is left alone if its caller makes it while it starts again', () => {
    const after =
      (more: object): Handler =>
      (web) =>
        orElse(
          () => web.get('pay'),
          () => web.read('migrations', more),
        )
    expect(pairs(tried(after({})))).toHaveLength(1)
    expect(pairs(tried(after({ isOfStart: true })))).toEqual([])
  })
})

describe('the search', () => {
  it('tries only the faults that a plan names, together, after one look at the idle system', () => {
    const section = `{ requests: [order], faults: [
      { link: web->pay, call: GET /prices, fault: lost-call }, { link: web->spare, call: GET /prices, fault: lost-answer }] }`
    const attempts = search(
      {
        handle: (web) =>
          orElse(
            () => web.get('pay'),
            () => web.get('spare'),
          ),
      },
      planWith(section),
    )
    expect(withFaults(attempts).map(nameOf)).toEqual(['lost-call pay GET /prices + lost-answer spare GET /prices'])
    expect(attempts.filter(({ kind }) => kind === 'idle')).toHaveLength(1)
  })

  it('leaves out the kills of all requests first if the budget is small, and says how many', () => {
    const both = planWith('{}')
    const all = search({ handle: charges }, both)
    const some = search({ handle: charges }, both, all.length - 2)
    expect(withFaults(all.slice(-2)).map(nameOf)).toEqual(Array(2).fill('kill-caller pay POST /charges'))
    const { requests, inconclusive } = judgeEffects(both, some)
    expect(requests.map(({ not_tried: left }) => left)).toEqual([1, 1])
    expect(inconclusive).not.toBeNull()
    expect(judgeEffects(both, all).inconclusive).toBeNull()
  })

  it('depends on the records alone', () => {
    const attempts = search({
      handle: (web) =>
        orElse(
          () => web.post('pay'),
          () => web.post('pay'),
        ),
    })
    for (const [count, attempt] of attempts.entries())
      expect(attempt).toMatchObject(nextAttempt(planWith(), structuredClone(attempts.slice(0, count)))!)
  })

  it('ends for any service, with at most two faults together and five attempts for each set', () => {
    const actions: Handler[] = [
      reads,
      charges,
      (web) => web.post('spare'),
      (web) => web.insert('orders'),
      () => undefined,
    ]
    const action = fc.constantFrom(...actions)
    const step = fc.record({ first: action, fallback: fc.option(action), skipsEvery: fc.integer({ min: 2, max: 30 }) })
    fc.assert(
      fc.property(fc.array(step, { maxLength: 4 }), (steps) => {
        const handle: Handler = (web, sending) => {
          for (const { first, fallback } of steps.filter(({ skipsEvery }) => sending % skipsEvery > 0))
            if (fallback)
              orElse(
                () => first(web, sending),
                () => fallback(web, sending),
              )
            else first(web, sending)
        }
        for (const same of Map.groupBy(withFaults(search({ handle })), nameOf).values()) {
          expect(same.length).toBeLessThanOrEqual(5)
          expect(same[0]!.faults.length).toBeLessThanOrEqual(2)
        }
      }),
      { numRuns: 60 },
    )
  })
})

describe('the data of a try is at rest', () => {
  const whole: Handler = (web) => web.transaction('orders', 'tickets')
  const { requests } = surveyOf(plan, search({ handle: whole }))
  const footprint = requests[0]!.footprint!
  const left = (outcome: 'ok' | 'error', ...tables: string[]) =>
    sentTo({
      handle(web) {
        for (const table of tables) web.insert(table)
        if (outcome === 'error') throw new Error(outcome)
      },
    })

  it.each([
    [true, 'when it is whole', [left('ok', 'orders', 'tickets')]],
    [true, 'when an error has left nothing', [left('error')]],
    [true, 'when the repeat has completed it', [left('error', 'orders'), left('ok', 'tickets')]],
    [true, 'when the repeat is refused', [left('error', 'orders'), left('error')]],
    [false, 'after a success that has left nothing', [left('ok')]],
    [false, 'while a part is missing', [left('error', 'orders')]],
    [false, 'while a row of an outbox is left over', [left('ok', 'orders', 'tickets', 'outbox')]],
  ])('%s %s', (expected, _, tries) => expect(describeUnrest(tries, footprint) === null).toBe(expected))

  it('not after an error, if the request is known to work without calls', () => {
    expect(describeUnrest([left('error')], { ...footprint, until: 'settled' })).not.toBeNull()
  })
})
