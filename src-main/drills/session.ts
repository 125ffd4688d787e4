/**
 * A drill in progress: a run whose faults the trainee doesn't see. It delivers the messages, carries out the trainee's
 * moves, records everything for the debrief, and notices when the incident is over.
 */
import type { LiveFrame } from '@shared/run/live'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import type { DrillSection, Plan } from '@shared/plan/plan'
import { drillPlan, drillSectionOf, onsetMsOf, type DrillTimes } from '@shared/plan/templates/drill'
import { controlsText } from '@shared/result/live/controls'
import { nodesText } from '@shared/result/live/node-graphs'
import { servicesText } from '@shared/result/live/services'
import { hintsFor } from '@shared/result/words/drill-words'
import {
  type DrillEntry,
  type DrillMove,
  type DrillReference,
  entriesOf,
  type DrillLogEntry,
} from '@shared/run/drills/drill'
import type { NodeReading } from '@shared/run/drills/node-readings'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { DrillBrief, LiveDrill } from '@shared/run/drills/live'
import { systemsFrom } from '../applications/loading/read-system'
import { Run, type RunRequest } from '../run/run'
import { Dashboard } from './dashboard'
import { IncidentWatch } from './incident'
import { commandToLookAt, lookAt } from './looks'
import { Operator } from './operator'

const { errors } = message.debriefs

/** Every frame repeats what has been said, so there is a limit. */
const SAID_MAX = 200

export interface DrillRequest extends Pick<RunRequest, 'store' | 'data' | 'allowConcurrent'> {
  brief: DrillBrief
  /** the plan as its author wrote it */
  text: string
  seed: number
  pace: DrillTimes
  /** null = not measured yet */
  reference: DrillReference | null
  onFrame: (frame: LiveFrame) => void
  /** a game master starts and ends the incident */
  isGameDay?: boolean
  /** a reference run, which ends by itself: nobody acts, or the drill's remedy is applied */
  unplayed?: 'unattended' | 'by-the-book'
}

export class DrillSession {
  /** the run, whose result has the debrief */
  readonly run: Run
  readonly plan: Plan
  /** as its author wrote it */
  readonly title: string
  readonly section: DrillSection
  readonly entries: (DrillEntry & { atMs: number })[] = []
  /** the drill's own, in the order in which they come */
  readonly hintsLeft: Text[]
  readonly messagesLeft: DrillSection['messages']
  /** the wait for the players is over */
  isStarted = false
  /** no more moves are possible */
  hasEnded = false
  private readonly operator: Operator
  private readonly dashboard = new Dashboard()
  /** null until the time of the first fault is known */
  private incident: IncidentWatch | null = null
  private nowMs = -1
  private seen: Pick<LiveFrame, 'requests' | 'calls' | 'nodes' | 'services'> = {
    requests: [],
    calls: [],
    nodes: [],
    services: [],
  }
  private newest: NodeReading | null = null

  /** @throws FaultlineError for a plan with errors */
  constructor(private readonly request: DrillRequest) {
    const { text, store, data, seed, pace, allowConcurrent = false } = request
    const systems = systemsFrom('.')
    const prepared = drillPlan(text, systems, seed, pace)
    if (!prepared) throw new FaultlineError('usage', errors.planErrors, errors.openInPlanner)
    this.title = parsePlan(text, systems).plan!.title
    this.section = drillSectionOf(prepared.plan)
    this.plan =
      request.unplayed === 'by-the-book'
        ? { ...prepared.plan, timeline: [...prepared.plan.timeline, ...this.section.steps] }
        : prepared.plan
    this.hintsLeft = [...hintsFor(prepared.plan)]
    this.messagesLeft = this.section.messages.toSorted((a, b) => a.afterMs - b.afterMs)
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
    this.operator = new Operator(this.run, this.plan, descriptionFor(this.plan, systems), (entry) => this.record(entry))
  }

  get isGameDay(): boolean {
    return this.request.isGameDay ?? false
  }

  /**
   * Carries out a move of the trainee.
   *
   * @returns the hint, or what the trainee looks at; null = the move shows nothing
   * @throws FaultlineError when the drill has not begun, or the move is not possible
   */
  async move(move: DrillMove): Promise<Text | null> {
    this.expectBegun()
    switch (move.kind) {
      case 'ready':
        if (!this.last('ready')) this.record({ what: 'ready' })
        if (!this.isGameDay) this.start()
        return null
      case 'declare':
        if (!this.last('declared')) this.record({ what: 'declared' })
        return null
      case 'hypothesis':
        this.record({ what: 'hypothesis', hypothesis: move.hypothesis })
        return null
      case 'roles':
        this.record({ what: 'roles', roles: move.roles })
        return null
      case 'severity':
        this.record({ what: 'severity', severity: move.severity })
        return null
      case 'status':
        this.expectRoomFor('status')
        this.record({ what: 'status', text: move.text })
        return null
      case 'act':
        if (this.isGameDay && !this.isStarted) throw new FaultlineError('busy', errors.waitForMaster)
        await this.operator.act(move.action, move.node, { nodes: this.seen.nodes, nowMs: this.nowMs })
        return null
      case 'end-action':
        await this.operator.end(move.id)
        return null
      case 'look':
        this.record({ what: 'look', at: move.at, node: move.node })
        return this.look(move)
      case 'hint':
        if (!this.last('declared')) throw new FaultlineError('usage', errors.notDeclared, errors.declareFirst)
        return this.giveHint(null)
      case 'finish':
        this.endIncident('trainee')
        this.run.stop('person')
        return null
    }
  }

  /** Returns the command that shows in a terminal what the trainee looks at; null = there is none. */
  commandFor(move: DrillMove): string | null {
    return move.kind === 'look' && move.node !== null ? commandToLookAt(this.run, this.plan, move.at, move.node) : null
  }

  /** @throws FaultlineError while the system starts */
  expectBegun(): void {
    if (this.nowMs < 0) throw new FaultlineError('busy', errors.starting)
  }

  /** Ends the wait for the players. The first fault follows after the calm time. */
  start(): void {
    this.isStarted = true
    this.run.cutWarmUp()
  }

  record(entry: DrillEntry): void {
    this.entries.push({ ...entry, atMs: Math.max(0, this.nowMs) })
    this.run.record(entry)
  }

  deliver({ from, text }: { from: string; text: string }): void {
    this.expectRoomFor('message')
    this.record({ what: 'message', from, text })
  }

  /** @param own null = the drill's next hint. @throws FaultlineError if there is none */
  giveHint(own: string | null): Text {
    this.expectRoomFor('hint')
    const text = own ?? this.hintsLeft.shift()
    if (text === undefined) throw new FaultlineError('usage', errors.noMoreHints)
    this.record({ what: 'hint', number: this.all('hint').length + 1, text })
    return text
  }

  /** Only the first end counts. */
  endIncident(why: DrillLogEntry<'over'>['why']): void {
    if (!this.last('over')) this.record({ what: 'over', why })
    if (this.request.unplayed) this.run.stop('person') // there is nobody to say what it was
  }

  private expectRoomFor(what: DrillEntry['what']): void {
    if (this.all(what).length >= SAID_MAX) throw new FaultlineError('usage', errors.tooMuchSaid(SAID_MAX))
  }

  private all<W extends DrillEntry['what']>(what: W): DrillLogEntry<W>[] {
    return entriesOf(this.entries, what)
  }

  private last<W extends DrillEntry['what']>(what: W): DrillLogEntry<W> | undefined {
    return this.all(what).at(-1)
  }

  private look({ at, node }: Extract<DrillMove, { kind: 'look' }>): Text | Promise<Text> | null {
    if (at === 'calls') return servicesText(this.seen)
    if (at === 'changes') return controlsText(this.operator.controls, this.nowMs)
    if (at === 'nodes') return this.newest ? nodesText(this.newest, this.seen) : message.training.nodes.waiting
    return node === null ? null : lookAt(this.run, this.plan, at, node)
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
      this.watchIncident(frame)
    }
    const totalMs = this.request.brief.durationMs // the end of the plan would tell when the first fault begins
    return {
      ...frame,
      totalMs,
      phases: frame.phases.map((phase) => ({ ...phase, toMs: totalMs })),
      drill: { ...this.shown(), actions: this.operator.follow(frame.nodes), reading },
    }
  }

  private shown(): Omit<LiveDrill, 'actions' | 'reading'> {
    const why = this.last('over')?.why
    const team = {
      roles: this.last('roles')?.roles ?? { commander: '', operator: '', communicator: '' },
      severity: this.last('severity')?.severity ?? null,
      updates: this.all('status').map(({ atMs, text }) => ({ atMs, text })),
    }
    return {
      brief: this.request.brief,
      isReady: this.isGameDay ? this.last('ready') !== undefined : this.isStarted,
      team: this.isGameDay ? team : null,
      controls: this.operator.controls,
      messages: this.all('message').map(({ atMs, from, text }) => ({ atMs, from, text })),
      declaredMs: this.last('declared')?.atMs ?? null,
      hints: this.all('hint').map(({ atMs, text }) => ({ atMs, text })),
      hintsLeft: this.hintsLeft.length,
      over: why === undefined || why === 'trainee' ? null : why,
    }
  }

  private recordBeginning(): void {
    const { brief, reference, isGameDay } = this.request
    const { service, level } = this.section
    const onsetMs = onsetMsOf(this.plan)
    this.record({ what: 'begun', drill: brief.id, service, level, onsetMs, reference, ...(isGameDay && { isGameDay }) })
  }

  private watchIncident({ nowMs, load: { availability: good } }: LiveFrame): void {
    const { timedPlan } = this.run
    if (!timedPlan || this.last('over')) return
    this.isStarted = true
    const incident = (this.incident ??= new IncidentWatch(timedPlan))
    const { messagesLeft } = this
    // Nobody writes about a problem that users no longer notice.
    while (!incident.isFixed && messagesLeft[0] && incident.fromMs + messagesLeft[0].afterMs <= nowMs) {
      const { from, text } = messagesLeft.shift()!
      this.record({ what: 'message', from, text })
    }
    const why = incident.update(nowMs, this.run.isHarmingData ? 0 : good, this.last('declared') !== undefined)
    if (why === 'time' || (why === 'held' && !this.isGameDay)) this.endIncident(why)
  }
}
