/**
 * What happens in a drill when nobody acts, and when its remedy is applied at once. The debrief compares the trainee
 * with both. The references of the bundled drills ship with Faultline; others are measured on request, and
 * travel in the sealed file.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import type { Measuring } from '@shared/api/drills'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import { drillTitle, GAME_DAY_PACE, type DrillTimes, playedPace } from '@shared/plan/templates/drill'
import {
  type Debrief,
  type DrillReference,
  drillReference,
  type Signal,
  whyNoReference,
} from '@shared/run/drills/drill'
import { replaceFile } from '../files/write'
import type { Archive } from '../run/archive/archive'
import { systemsFrom } from '../applications/loading/read-system'
import { resourcePath } from '../lab/processes/paths'
import { CONCURRENT, type Run } from '../run/run'
import type { Drill } from './library'
import { type DrillRequest, DrillSession } from './session'

/** by the id of the drill */
const file = z.record(z.string(), z.array(drillReference))

const ownFile = ({ data }: Archive): string => join(data.root, 'drill-references.json')

/** The author of a drill knows what normal looks like. */
const TRIAL_CALM_MS = 10_000

/** Tests can't wait for a minute. */
const testCalmMs = (): number | null => Number(process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS']) || null

/** Returns the references of a drill by seed. One that was measured on this computer replaces those of others. */
export function referencesOf(archive: Archive, { brief: { id }, references = [] }: Drill): DrillReference[] {
  const bundled = read(resourcePath('drills', 'references.json'))[id] ?? []
  const all = [...bundled, ...references, ...(read(ownFile(archive))[id] ?? [])]
  return [...new Map(all.map((one) => [one.seed, one])).values()].toSorted((a, b) => a.seed - b.seed)
}

/** How a drill is played. */
export interface PlayOptions extends Pick<DrillRequest, 'onFrame' | 'allowConcurrent'> {
  /** null = a measured one that this drill was not yet played with, then a random one */
  seed: number | null
  /** true if the author tries the drill */
  isTrial?: boolean | undefined
  isGameDay?: boolean | undefined
}

/** Prepares a drill for a trainee, or for a team. */
export function sessionFor(
  archive: Archive,
  drill: Drill,
  { seed, isTrial = false, isGameDay = false, ...options }: PlayOptions,
): DrillSession {
  const references = referencesOf(archive, drill)
  const played = archive.list().filter(({ title }) => title === drillTitle(drill.brief.service)).length
  const random = Math.floor(Math.random() * 1e6)
  const chosen = seed ?? references[played]?.seed ?? random
  const measured = references.find((one) => one.seed === chosen) ?? references[0] ?? null
  const calmMs = isTrial ? TRIAL_CALM_MS : testCalmMs()
  // Everybody gets the same measured seeds, so these must not decide when the incident begins.
  const pace = isGameDay ? GAME_DAY_PACE : calmMs === null ? playedPace(seed ?? random) : { waitMs: 0, calmMs }
  const durationMs = isGameDay ? pace.waitMs + pace.calmMs + pace.incidentMs! : drill.brief.durationMs
  return new DrillSession({
    ...{ ...drill, ...options, brief: { ...drill.brief, durationMs } },
    ...{ seed: chosen, pace, isGameDay, store: archive.store, data: archive.data },
    reference: isGameDay ? null : measured, // its master decides what happens, and for how long
  })
}

/** Stores a reference, by default in the data folder. */
export function saveReference(
  archive: Archive,
  drill: string,
  measured: DrillReference,
  path = ownFile(archive),
): void {
  const all = read(path)
  const others = (all[drill] ?? []).filter(({ seed }) => seed !== measured.seed)
  const sorted = Object.entries({
    ...all,
    [drill]: [...others, measured].toSorted((a, b) => a.seed - b.seed),
  }).toSorted(([a], [b]) => a.localeCompare(b))
  replaceFile(path, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`)
}

/** A damaged file counts as empty: the references can be measured again. */
function read(path: string): z.infer<typeof file> {
  if (!existsSync(path)) return {}
  try {
    return file.parse(JSON.parse(readFileSync(path, 'utf8')))
  } catch {
    return {}
  }
}

const MEASURING_PACE: DrillTimes = { waitMs: 0, calmMs: 5_000 }

export interface MeasuringOptions extends Pick<DrillRequest, 'allowConcurrent' | 'onFrame'> {
  /** is called before each of the runs starts */
  onRun?: (run: Run, which: Measuring['which']) => void
}

/**
 * Plays a drill twice without a trainee. Takes as long as two incidents, and leaves no runs in the list.
 * @throws FaultlineError when the lab failed, or a run was stopped before its incident was over
 */
export async function measureReference(
  archive: Archive,
  drill: Drill,
  seed: number,
  { onRun, ...options }: MeasuringOptions,
): Promise<DrillReference> {
  const play = async (unplayed: Measuring['which']): Promise<Debrief> => {
    const session = new DrillSession({
      ...drill,
      ...options,
      seed,
      store: archive.store,
      data: archive.data,
      reference: null,
      pace: MEASURING_PACE,
      unplayed,
    })
    await session.run.begin()
    onRun?.(session.run, unplayed)
    const { model } = await session.run.execute()
    await archive.delete([session.run.id]).catch(() => undefined) // another run may be measuring; then it stays in the list
    if (!model.drill?.why) throw notMeasured(message.judging.runFailed)
    return model.drill
  }
  const unattended = await play('unattended')
  const { plan } = parsePlan(drill.text, systemsFrom('.'))
  const hasRemedy = (plan?.drill?.steps.length ?? 0) > 0
  const byTheBook = hasRemedy ? await play('by-the-book') : null
  const failure = whyNoReference(unattended, byTheBook, drill.brief.requestsPerS, CONCURRENT)
  if (failure !== null) throw notMeasured(failure)
  const onsetMs = unattended.onsetMs ?? 0
  const since = (...kinds: Signal['kind'][]): number | null => {
    const signal = unattended.signals.find(({ kind }) => kinds.includes(kind))
    return signal ? Math.round(signal.atMs - onsetMs) : null
  }
  return {
    seed,
    unattended: unattended.damage.trainee,
    byTheBook: byTheBook?.damage.trainee ?? null,
    visibleMs: since('requests', 'harm'),
    pageMs: since('page'),
  }
}

const notMeasured = (reason: Text): FaultlineError =>
  new FaultlineError('instrument', message.debriefs.errors.notMeasured(reason), message.debriefs.errors.closePrograms)

/** Measures and stores a reference for the window, which shows its progress and can stop it. */
export class ReferenceMeasurement {
  progress: Measuring = { which: 'unattended', nowMs: 0 }
  /** null = it was stopped */
  readonly ended: Promise<DrillReference | null>
  private run: Run | null = null
  private stoppedBy: string | null = null

  constructor(archive: Archive, drill: Drill, onRun: (run: Run) => void) {
    this.ended = measureReference(archive, drill, 1, {
      onFrame: ({ nowMs }) => (this.progress.nowMs = Math.max(0, nowMs)),
      onRun: (run, which) => {
        this.run = run
        this.progress = { which, nowMs: 0 }
        onRun(run)
        if (this.stoppedBy !== null) run.stop(this.stoppedBy)
      },
    }).then(
      (measured) => {
        saveReference(archive, drill.brief.id, measured)
        return measured
      },
      (error: unknown) => {
        if (this.stoppedBy === null) throw error
        return null
      },
    )
  }

  stop(by: string): void {
    this.stoppedBy = by
    this.run?.stop(by)
  }
}
