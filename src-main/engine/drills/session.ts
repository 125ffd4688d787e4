/**
 * A drill in progress: a run whose faults the trainee doesn't see. It delivers the messages, carries out the trainee's
 * moves, records everything for the debrief, and notices when the incident is over.
 */
import type { DrillBrief, LiveDrill } from '@shared/api/drills'
import type { LiveFrame } from '@shared/api/live'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { DrillSection, Plan } from '@shared/plan/plan'
import {
  ACTION_ID,
  type DrillAction,
  drillActions,
  drillPlan,
  drillSectionOf,
  onsetMsOf,
} from '@shared/plan/templates/drill'
import { phaseTimes } from '@shared/plan/time/phases'
import { nodesText } from '@shared/result/live/node-graphs'
import { servicesText } from '@shared/result/live/services'
import { hintsFor } from '@shared/result/words/drill-words'
import type { DrillMove, DrillReference, Lookout } from '@shared/run/drills/drill'
import type { NodeReading } from '@shared/run/drills/node-readings'
import { objectiveOf } from '@shared/run/figures/slo'
import { systemsFrom } from '../plans'
import { readableLog } from '../processes/logs'
import { Run, type RunRequest } from '../run/run'
import { Dashboard } from './dashboard'

const ANSWER_WITHIN_MS = 2_000
const LOG_CHARACTERS = 40_000

export interface DrillRequest extends Pick<RunRequest, 'store' | 'data' | 'allowConcurrent'> {
  brief: DrillBrief
  /** the plan as its author wrote it */
  text: string
  seed: number
  /** null = not measured yet */
  reference: DrillReference | null
  onFrame: (frame: LiveFrame) => void
  /** shorter for reference runs */
  healthyMs?: number
  /** a reference run, which ends by itself: nobody acts, or the drill's remedy is applied */
  unplayed?: 'unattended' | 'by-the-book'
}

/** Tests can't wait for a minute. */
const testHealthyMs = (): number | undefined => Number(process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS']) || undefined

type ActionRecord = LiveDrill['actions'][number]

export class DrillSession {
  /** its result has the debrief */
  readonly run: Run
  private readonly plan: Plan
  private readonly section: DrillSection
  private readonly hintTexts: Text[]
  private readonly incident: Incident
  private readonly messages: LiveDrill['messages'] = []
  private readonly hints: Text[] = []
  private readonly actions: ActionRecord[] = []
  /** the faults of each action by its id, which is that of the first one */
  private readonly faults = new Map<string, string[]>()
  private waiting: DrillSection['messages']
  private declaredMs: number | null = null
  private over: LiveDrill['over'] = null
  private nowMs = -1
  private seen: Pick<LiveFrame, 'requests' | 'calls' | 'nodes' | 'services'> = {
    requests: [],
    calls: [],
    nodes: [],
    services: [],
  }
  private readonly dashboard = new Dashboard()
  private newest: NodeReading | null = null
  /** no more moves are possible */
  hasEnded = false

  /** @throws FaultlineError for a plan with errors */
  constructor(private readonly request: DrillRequest) {
    const prepared = drillPlan(request.text, systemsFrom('.'), request.seed, request.healthyMs ?? testHealthyMs())
    if (!prepared)
      throw new FaultlineError('usage', message.debriefs.errors.planErrors, message.debriefs.errors.openInPlanner)
    this.section = drillSectionOf(prepared.plan)
    this.plan =
      request.unplayed === 'by-the-book'
        ? { ...prepared.plan, timeline: [...prepared.plan.timeline, ...this.section.steps] }
        : prepared.plan
    this.hintTexts = hintsFor(prepared.plan)
    this.waiting = this.section.messages.toSorted((a, b) => a.afterMs - b.afterMs)
    this.incident = new Incident(this.plan)
    const { store, data, seed, allowConcurrent = false } = request
    this.run = new Run({
      plan: this.plan,
      planText: prepared.text,
      seed,
      store,
      data,
      allowConcurrent,
      isOpenEnded: true,
      isDrill: true,
      observer: this.dashboard,
      onFrame: (frame) => request.onFrame(this.follow(frame)),
    })
  }

  /**
   * Carries out a move of the trainee.
   *
   * @returns the hint, or what the trainee looks at; null = the move shows nothing
   * @throws FaultlineError when the drill has not begun, or the move is not possible
   */
  async move(move: DrillMove): Promise<Text | null> {
    if (this.nowMs < 0) throw new FaultlineError('busy', message.debriefs.errors.starting)
    const { run } = this
    switch (move.kind) {
      case 'declare':
        if (this.declaredMs !== null) return null
        this.declaredMs = this.nowMs
        run.record({ what: 'declared' })
        return null
      case 'hypothesis':
        run.record({ what: 'hypothesis', hypothesis: move.hypothesis })
        return null
      case 'act':
        await this.act(move.action, move.node)
        return null
      case 'end-action':
        for (const fault of this.faults.get(move.id) ?? [move.id]) await run.endFault(fault)
        run.record({ what: 'action-ended', id: move.id })
        this.change(move.id, { state: 'done' })
        return null
      case 'look':
        run.record({ what: 'look', at: move.at, node: move.node })
        if (move.at === 'calls') return servicesText(this.seen)
        if (move.at === 'nodes') return this.newest ? nodesText(this.newest, this.seen) : message.training.nodes.waiting
        return move.node === null ? null : this.look(move.at, move.node)
      case 'hint': {
        if (this.declaredMs === null)
          throw new FaultlineError('usage', message.debriefs.errors.notDeclared, message.debriefs.errors.declareFirst)
        const text = this.hintTexts[this.hints.length]
        if (text === undefined) throw new FaultlineError('usage', message.debriefs.errors.noMoreHints)
        this.hints.push(text)
        run.record({ what: 'hint', number: this.hints.length, text })
        return text
      }
      case 'finish':
        if (this.over === null) run.record({ what: 'over', why: 'trainee' })
        run.stop('person')
        return null
    }
  }

  /** Returns the command that shows in a terminal what the trainee looks at; null = there is none. */
  commandFor(move: DrillMove): string | null {
    if (move.kind !== 'look' || move.node === null) return null
    const { http, logFile } = this.run.nodeAccess(move.node)
    if (move.at === 'node-log') return `tail -f '${logFile}'`
    const ofSystem = this.run.statusOf(move.node)
    if (ofSystem) return ofSystem.command || null
    const { url, isPost } = this.requestFor(move.at, http)
    return `curl ${isPost ? "-d '{}' " : ''}${url}`
  }

  /**
   * Performs an action through the engine's faults, so that it is recorded and undone like one. A refusal is an
   * outcome, not an error.
   */
  private async act(action: DrillAction, node: string): Promise<void> {
    const known = this.plan.cluster.nodes.some(({ id }) => id === node)
    if (drillActions[action].on === 'node' ? !known && !(action === 'transfer' && node === '') : node !== '')
      throw new FaultlineError('usage', message.debriefs.errors.wrongTarget(action, drillActions[action].on === 'node'))
    const entry = { action, node, atMs: this.nowMs }
    const faults: string[] = []
    try {
      for (const fault of drillActions[action].faults(node, this.plan))
        faults.push(await this.run.inject(fault, ACTION_ID))
      const id = faults[0]!
      this.faults.set(id, faults)
      this.actions.push({ ...entry, id, state: drillActions[action].lasts ? 'on' : 'done', reason: '' })
      this.run.record({ what: 'action', id, action, node, refused: null })
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      for (const fault of faults) await this.run.endFault(fault)
      const id = `${ACTION_ID}refused-${this.actions.length + 1}`
      this.actions.push({ ...entry, id, state: 'failed', reason: error.text })
      this.run.record({ what: 'action', id, action, node, refused: error.text })
    }
  }

  private change(id: string, change: Partial<ActionRecord>): void {
    const found = this.actions.find((one) => one.id === id)
    if (found) Object.assign(found, change)
  }

  private async look(at: Lookout, node: string): Promise<Text> {
    const { http, logFile } = this.run.nodeAccess(node)
    if (at === 'node-log') return readableLog(logFile).slice(-LOG_CHARACTERS)
    const ofSystem = this.run.statusOf(node)
    if (ofSystem) return ofSystem.answer
    try {
      const { url, isPost } = this.requestFor(at, http)
      const response = await fetch(url, {
        ...(isPost ? { method: 'POST', body: '{}' } : {}),
        signal: AbortSignal.timeout(ANSWER_WITHIN_MS),
      })
      return await response.text()
    } catch (error) {
      return error instanceof DOMException
        ? message.debriefs.errors.noAnswerWithin(node, ANSWER_WITHIN_MS / 1000)
        : message.debriefs.errors.noAnswer(node, messageOf(error instanceof Error && error.cause ? error.cause : error))
    }
  }

  /** Returns how to ask a node for its metrics or status. The status of etcd needs a POST request. */
  private requestFor(at: Lookout, http: number): { url: string; isPost: boolean } {
    const isPost = at === 'status' && this.plan.cluster.system === 'etcd'
    return { url: `http://127.0.0.1:${http}/${isPost ? 'v3/maintenance/status' : at}`, isPost }
  }

  /** Follows the run by its frames, and adds the state of the drill to them. */
  private follow(frame: LiveFrame): LiveFrame {
    this.hasEnded ||= frame.phase === 'cleanup' || frame.ended !== null
    let reading: NodeReading | null = null
    if (frame.phase !== 'preflight' && frame.phase !== 'cleanup' && frame.nowMs >= 0) {
      if (this.nowMs < 0) this.recordBeginning()
      this.nowMs = frame.nowMs
      this.seen = frame
      reading = this.dashboard.read(frame)
      this.newest = reading ?? this.newest
      this.deliverMessages()
      if (this.over === null) this.watchIncident(frame)
    }
    for (const action of this.actions) {
      const reason = this.faults
        .get(action.id)
        ?.map((fault) => this.run.refusalOf(fault))
        .find((one) => one !== null)
      if (reason !== undefined) Object.assign(action, { state: 'failed', reason })
    }
    const { request, messages, declaredMs, hints, actions, over } = this
    const totalMs = request.brief.durationMs // the end of the plan would tell when the first fault begins
    return {
      ...frame,
      totalMs,
      phases: frame.phases.map((phase) => ({ ...phase, toMs: totalMs })),
      drill: {
        brief: request.brief,
        messages: [...messages],
        declaredMs,
        hints: [...hints],
        hintsLeft: this.hintTexts.length - hints.length,
        actions: actions.map((one) => ({ ...one })),
        reading,
        over,
      },
    }
  }

  private recordBeginning(): void {
    const { brief, reference } = this.request
    const { service, level } = this.section
    this.run.record({ what: 'begun', drill: brief.id, service, level, onsetMs: onsetMsOf(this.plan), reference })
  }

  private deliverMessages(): void {
    if (this.incident.isMended) return // users notice nothing any more
    const fromMs = onsetMsOf(this.plan) ?? phaseTimes(this.plan).find(({ phase }) => phase === 'faults')!.fromMs
    while (this.waiting.length > 0 && fromMs + this.waiting[0]!.afterMs <= this.nowMs) {
      const { from, text } = this.waiting.shift()!
      this.messages.push({ atMs: this.nowMs, from, text })
      this.run.record({ what: 'message', from, text })
    }
  }

  private watchIncident({ nowMs, load: { availability: good } }: LiveFrame): void {
    this.over = this.incident.update(nowMs, good, this.declaredMs !== null)
    if (this.over === null) return
    this.run.record({ what: 'over', why: this.over })
    if (this.request.unplayed) this.run.stop('person') // there is nobody to say what it was
  }
}

// Decides when an incident is over: the service has been within its objective for a while, or time is up.
/** A single slow request is no incident: the mean over this time counts. */
const FELT_MS = 3_000
/** The service has held when the mean over this time meets the objective. */
const HELD_MS = 25_000
/** Nobody writes about a problem that has been gone for this long. */
const FORGOTTEN_MS = 10_000
/** Without a declaration, the trainee gets more time to notice what happened. */
const UNDECLARED_HELD_MS = 60_000

export class Incident {
  private readonly readings: { atMs: number; good: number }[] = []
  private hasBegun = false
  private readonly objective: number
  private readonly fromMs: number
  private readonly untilMs: number

  constructor(plan: Plan) {
    const faults = phaseTimes(plan).find(({ phase }) => phase === 'faults')!
    this.objective = objectiveOf(plan)
    this.fromMs = onsetMsOf(plan) ?? faults.fromMs
    this.untilMs = faults.toMs
  }

  /**
   * @param nowMs since load start
   * @param good ratio of good requests in the last second; null = there were none
   * @returns why the incident is over; null = it isn't
   */
  update(nowMs: number, good: number | null, isDeclared: boolean): 'held' | 'time' | null {
    if (nowMs >= this.untilMs) return 'time'
    if (good === null || nowMs < this.fromMs) return null
    this.readings.push({ atMs: nowMs, good })
    this.hasBegun ||= this.meanOver(FELT_MS) < this.objective
    const heldMs = isDeclared ? HELD_MS : UNDECLARED_HELD_MS
    const isLong = nowMs - this.readings[0]!.atMs >= heldMs
    return this.hasBegun && isLong && this.meanOver(heldMs) >= this.objective ? 'held' : null
  }

  /** Whether users were affected, and no longer are. */
  get isMended(): boolean {
    return this.hasBegun && this.meanOver(FORGOTTEN_MS) >= this.objective
  }

  private meanOver(ms: number): number {
    const newestMs = this.readings.at(-1)!.atMs
    const recent = this.readings.filter(({ atMs }) => atMs > newestMs - ms)
    return recent.reduce((sum, { good }) => sum + good, 0) / recent.length
  }
}
