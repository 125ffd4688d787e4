/** A study that is stopped while it begins, or meets an exception. Its measurements are made up, so no cluster starts. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { parsePlan } from '@shared/plan/parse'
import type { Agenda, StudyHeader } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { dataFolder, type DataFolder } from '../../../src-main/lab/processes/paths'
import { CurrentStudy } from '../../../src-main/studies/current'
import { Study } from '../../../src-main/studies/study'
import { acquireMeasuring } from '../../../src-main/lab/janitor/measuring'
import { openStore, type Store } from '../../../src-main/store/store'
import { newFolder } from '../../folder'

const PLAN = 'faultline: 1\ntitle: Made up\n'
const SEEDS = [1, 2, 3]

let data: DataFolder
let store: Store
beforeEach(() => {
  data = dataFolder({ FAULTLINE_DATA: newFolder() })
  store = openStore(data.database)
  vi.stubEnv('XDG_RUNTIME_DIR', data.root)
})
afterEach(() => {
  store.close()
  vi.unstubAllEnvs()
})

type Step = 'prepare' | 'perform' | 'combine' | 'cleanUp'
type Result = StudyHeader & { valid: boolean; done: number }

class MadeUp extends Study<Result> {
  done = 0

  /** @param onStep is called as each step begins */
  constructor(private readonly onStep: (step: Step, study: MadeUp) => void = () => undefined) {
    super('figures', [parsePlan(PLAN, noDescriptions).plan!], {
      title: 'Made up',
      planText: PLAN,
      seeds: SEEDS,
      store,
      data,
    })
  }

  protected override agenda(): Agenda {
    const left = SEEDS.length - this.done
    return { next: left > 0 ? { variant: '', round: this.done } : null, done: this.done, left }
  }

  protected override async prepare(): Promise<void> {
    this.onStep('prepare', this)
  }

  protected override async perform(): Promise<void> {
    this.onStep('perform', this)
    this.done++
  }

  protected override combine(header: StudyHeader): Result {
    this.onStep('combine', this)
    const invalid = [...header.invalid, ...(this.done < SEEDS.length ? ['Runs are missing.'] : [])]
    return { ...header, invalid, valid: invalid.length === 0, done: this.done }
  }

  protected override async cleanUp(): Promise<void> {
    this.onStep('cleanUp', this)
  }

  protected override abort(): void {}

  protected override leftMs(): null {
    return null
  }
}

function expectFreeComputer(): void {
  const measuring = acquireMeasuring()
  expect(measuring).not.toBeNull()
  measuring!.release()
}

describe('an exception', () => {
  async function resultWith(error: Error, failing: Step, fromDone: number): Promise<Result> {
    const study = new MadeUp((step, { done }) => {
      if (step === failing && done >= fromDone) throw error
    })
    await study.begin()
    const result = await study.execute()
    expect(store.studies.load(study.id)).toMatchObject({ end: result.end, result: { done: result.done } })
    expectFreeComputer()
    return result
  }

  it.each([
    ['perform', 2, 2],
    ['combine', 2, 1],
    ['cleanUp', 3, 3],
  ] as const)('in %s ends a study with its reason, and keeps what was measured', async (step, fromDone, done) => {
    const result = await resultWith(new Error('out of ink'), step, fromDone)
    expect(result).toMatchObject({ end: 'ERRORED', valid: false, done })
    expect(result.invalid.map(translated)).toEqual([
      expect.stringContaining('out of ink'),
      ...(done < SEEDS.length ? ['Runs are missing.'] : []),
    ])
  })

  it('keeps its remedy', async () => {
    const { programChanged, afterChange } = message.studies
    const error = new FaultlineError('inconclusive', programChanged('figures', 'app.py'), afterChange)
    const { invalid } = await resultWith(error, 'perform', 0)
    expect(translated(invalid[0]!)).toMatch(/^app\.py changed .* Start again/)
  })

  it('is no failure if Stop has caused it', async () => {
    const study = new MadeUp((step, own) => {
      if (step !== 'perform') return
      own.stop('person')
      throw new Error('the cluster is gone')
    })
    await study.begin()
    expect(await study.execute()).toMatchObject({ end: 'CANCELED', invalid: ['Runs are missing.'] })
  })
})

describe('Stop', () => {
  it.each(['is created', 'reads its programs'])(
    'while a study %s leaves nothing, and the next one runs',
    async (when) => {
      const [current, study] = [new CurrentStudy(), new MadeUp()]
      const begun = current.begin('figures', () => study)
      if (when !== 'is created') await Promise.resolve()
      await Promise.all([expect(begun).rejects.toMatchObject({ code: 'canceled' }), current.stop('person')])
      expect([current.kind, study.done, store.studies.list('figures')]).toEqual([null, 0, []])

      const next = await current.begin('figures', () => new MadeUp())
      await expect.poll(() => store.studies.load(next)!.end).toBe('COMPLETED')
    },
  )

  it('after a study was stored, but before it measures, leaves it to be continued', async () => {
    const study = new MadeUp((step, own) => void (step === 'prepare' && own.stop('person')))
    await study.begin()
    expect(await study.execute()).toMatchObject({ end: 'CANCELED', done: 0 })
    expectFreeComputer()

    const next = new MadeUp()
    await next.begin()
    expect(await next.execute()).toMatchObject({ comparison: study.id, end: 'COMPLETED', done: 3 })
  })
})
