import { createInterface } from 'node:readline'
import type { LiveFrame } from '@shared/run/live'
import { errorText } from '@shared/failure'
import { drillWords, texts, words } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { capabilitiesOf, type Capability, USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import { nearestWord } from '@shared/yaml/nearest'
import { type Action, actionsFor, drillActions } from '@shared/plan/templates/drill-actions'
import { namedServices } from '@shared/services/names'
import { linkNames } from '@shared/plan/topology/services'
import { debrief } from '@shared/result/sections/debrief'
import { alertOf } from '@shared/result/words/alert-text'
import { actionHelp } from '@shared/result/words/drill-words'
import { duration, moment, share } from '@shared/result/words/numbers'
import { liveP99Text } from '@shared/result/words/times'
import { causesFor, type DrillMove, drillViewsFor, HINT_POINTS, type Hypothesis } from '@shared/run/drills/drill'
import type { LiveDrill } from '@shared/run/drills/live'
import type { ReportModel } from '@shared/run/report'
import type { DrillAction, DrillView } from '@shared/vocabulary/drills'
import { Archive } from '../../run/archive/archive'
import { bundledDrills, type Drill, type PlanChange } from '../../drills/library'
import { measureReference, saveReference, sessionFor } from '../../drills/references'
import type { DrillSession } from '../../drills/session'
import { systemsFrom } from '../../applications/loading/read-system'
import { EXIT } from '../../setup/exit-codes.mjs'
import { chosenDrill, isCheckup, listFindings } from '../chosen-drill'
import { onInterrupt } from '../interrupt'
import { aligned, definitionList } from '../layout'
import { flag, optional, optionalWord } from '../options'
import { planOptions, withAssignments } from '../plan-file'
import { serviceStateText } from '../progress'
import { terminalSummary } from '../summary'
import { trustOption, trustSystemOf } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { integer, path, usageError } from '../values'
import { verb } from '../verb'
import { saveResult, trainee } from './team'

const STATUS_EVERY_MS = 10_000
const LOG_LINES = 30

const help = texts.help.verbs.drill
const say = texts.commands.drill
const refusal = message.commands.drill

export const drill = verb({
  example: 'faultline drill 01-carts',
  argument: optionalWord('NAME|FILE|RUN|CHECKUP', help.argument, 'plan', 'run'),
  options: {
    set: { ...planOptions.set, help: help.set },
    finding: optional(integer(1), texts.ownDrills.finding.option),
    system: optional(path('FILE'), texts.ownDrills.system.option),
    seed: optional(integer(0), help.seed),
    name: optional(trainee, texts.training.help.nameOfDrill),
    measure: flag(help.measure),
    out: optional(path('FILE'), help.out),
    wait: waitOption,
    'allow-concurrent': flag(help.allowConcurrent),
    trust: trustOption,
  },
  async run({ argument: name, options, out }) {
    if (name === undefined) {
      const { found } = bundledDrills()
      const rows = found.map(({ brief }) => [
        brief.id,
        say.level(String(brief.level)),
        brief.services > 0 ? say.ofServices.count(brief.services) : brief.system,
        say.upTo(duration(brief.durationMs)),
        translated(brief.service),
      ])
      out.line([...aligned(rows), '', say.hint].join('\n'))
      out.document({ drills: found.map(({ brief }) => brief) })
      return EXIT.held
    }
    const seed = options.seed ?? null
    using archive = await Archive.open()
    if (options.finding === undefined && isCheckup(name, archive.store)) {
      listFindings(name, archive.store, out)
      return EXIT.held
    }
    const allowConcurrent = options['allow-concurrent']
    const change: PlanChange = (text, systems) => withAssignments(text, options.set, systems)
    const chosen = await chosenDrill(name, archive, change, options)
    const { plan } = parsePlan(chosen.text, systemsFrom('.'))
    if (plan) await trustSystemOf(plan, options.trust) // otherwise, its start says what is missing
    using _turn = await takeTurn('faultline drill', options)
    if (options.measure) {
      out.line(say.measuring(chosen.brief.id, seed ?? 1, duration(2 * chosen.brief.durationMs)))
      const measured = await measureReference(archive, chosen, seed ?? 1, {
        allowConcurrent,
        onFrame: statusPrinter(out.line),
      })
      saveReference(archive, chosen.brief.id, measured, options.out)
      out.line(
        say.measured(measured.unattended, measured.byTheBook, duration(measured.visibleMs), duration(measured.pageMs)),
      )
      out.document(measured)
      return EXIT.held
    }
    const session = sessionFor(archive, chosen, { seed, allowConcurrent, onFrame: statusPrinter(out.line) })
    await session.run.begin()
    const { model } = await play(session, chosen, out.line)
    out.line(terminalSummary(model))
    out.line(closingOf(model))
    if (options.name !== undefined && model.drill)
      out.line(texts.training.files.saved(saveResult(model, options.name, process.cwd())))
    out.document(model.drill ?? null)
    return model.drill?.void === null ? EXIT.held : EXIT.inconclusive
  },
})

/** Repeats the verdict, which the long debrief has pushed off the screen. */
function closingOf(model: ReportModel): string {
  const verdict = debrief(model)?.blocks.find((block) => block.kind === 'verdict')
  return verdict ? `\n${texts.grammar.labelled(verdict.headline, verdict.sentence)}` : ''
}

/**
 * Prints what an operator can see: each message, alert and outcome of an action, and a line whenever the state changes,
 * and regularly. That line says only what users see.
 */
function statusPrinter(print: (line: string) => void): (frame: LiveFrame) => void {
  let nextMs = 0
  let last = ''
  const told = new Set<string>()
  return ({ nowMs, state, reason, load, requests, alerts, drill: live, ended }) => {
    if (ended || nowMs < 0) return
    const news = [
      ...(live?.messages ?? []).map(({ from, text }) =>
        drillWords.story.entries.message(translated(from), translated(text)),
      ),
      ...alerts.flatMap((alert) => {
        const about = [words.timeline.severity[alert.severity], moment(alert.firedMs)] as const
        return [
          drillWords.alert(...about, alertOf(alert)),
          ...(alert.resolvedMs === null ? [] : [drillWords.resolved(...about, alert.slo)]),
        ]
      }),
      ...(live?.over ? [texts.grammar.sentences([drillWords.over[live.over], say.whenOver])] : []),
    ]
    const isNew = (key: string): boolean => !told.has(key) && Boolean(told.add(key))
    const actions = (live?.actions ?? []).filter(({ id, state: now }) => isNew(`${id} ${now}`))
    for (const line of [...actions.map(actionText), ...news.filter(isNew)])
      print(`${moment(nowMs).padStart(8)}  ${line}`)
    if (state === last && nowMs < nextMs) return
    last = state
    nextMs = nowMs + STATUS_EVERY_MS
    const { status } = texts.story
    const parts = [
      serviceStateText({ state, reason }),
      ...(load.availability === null ? [] : [say.good(share(load.availability))]),
      ...requests.flatMap(({ name, availability, error }) => (error === null ? [] : `${name} ${share(availability)}`)),
      `p99 ${load.p99 === null ? duration(load.max) : liveP99Text(load)}`,
      ...(load.failedP50 === null ? [] : [status.failedAfter(duration(load.failedP50))]),
    ]
    print(`${moment(nowMs).padStart(8)}  ${parts.join('  ')}`)
  }
}

function actionText({ id, action, node, state, reason }: LiveDrill['actions'][number]): string {
  const name = `${action} ${node}`.trim()
  if (state === 'failed') return say.action.failed(name, translated(reason ?? ''))
  if (state === 'on') return say.action.on(name, id)
  return state === 'done' ? say.action.done(name) : say.action.running(name)
}

const SUBJECTS: Record<Action['on'], string> = {
  ...{ node: 'NODE', change: 'CHANGE', setting: 'NAME=VALUE', feature: 'NAME', service: 'SERVICE' },
  ...{ clients: '', cluster: '' },
}

/** Lists the commands that a system allows. */
function commandsText(capabilities: readonly Capability[]): string {
  const { commands, ofServices } = say
  const isServices = capabilities.includes('services')
  const actions = actionsFor(capabilities).map((action): [string, string] => [
    `${action} ${SUBJECTS[drillActions[action].on]}`.trim(),
    actionHelp(action, isServices),
  ])
  const causes = causesFor(capabilities)
  return [
    commands.heading,
    ...definitionList([
      ['nodes', texts.training.nodes.command],
      isServices ? ['calls', ofServices.calls] : ['metrics NODE [WORD]', commands.metrics],
      ...(isServices ? [['changes', ofServices.changes] as [string, string]] : []),
      ['status NODE', commands.status],
      ['log NODE [WORD]', commands.log],
      ['ready', commands.ready],
      ['declare', commands.declare],
      isServices
        ? ['suspect CAUSE [PLACE…]', ofServices.suspect(causes)]
        : ['suspect CAUSE [NODE…]', commands.suspect(causes)],
      ['end ID', commands.end],
      ['hint', commands.hint(HINT_POINTS)],
      ['done', commands.done],
    ]),
    commands.actions,
    ...definitionList(actions),
  ].join('\n')
}

/** What the commands of a drill may name. */
type DrillContext = Pick<LiveFrame, 'capabilities' | 'services'>
const CLUSTER: DrillContext = { capabilities: [...USUAL_CAPABILITIES], services: [] }

/** Reads commands from standard input until the drill ends. */
async function play(
  session: DrillSession,
  { brief: { service, brief, system, nodes, requestsPerS, objective }, text: planText }: Drill,
  print: (line: string) => void,
) {
  const plan = parsePlan(planText, systemsFrom('.')).plan!
  const [capabilities, services] = [capabilitiesOf(plan), namedServices(plan.cluster)]
  const ids = plan.cluster.nodes.flatMap(({ id, spare }) => (spare ? [] : id))
  print(
    [
      services.length > 0
        ? say.ofServices.service(translated(service), ids, linkNames({ services }), requestsPerS)
        : say.service(translated(service), nodes, system, requestsPerS),
      translated(brief),
      ...(objective === null ? [] : [say.objective(translated(objective))]),
      '',
    ].join('\n'),
  )
  print(`${commandsText(capabilities)}\n`)
  const lines = createInterface({ input: process.stdin })
  using _ = onInterrupt(() => session.run.stop('person'))
  let done = Promise.resolve() // one command after the other
  lines.on('line', (line) => {
    if (line.trim() === '') return
    let move: DrillMove
    try {
      move = moveOf(line, { capabilities, services })
    } catch (error) {
      return print(translated(errorText(error)))
    }
    done = done
      .then(() => session.move(move))
      .then(
        (text) => print(outcomeOf(move, text === null ? null : translated(translated(text)), line)),
        (error: unknown) => print(translated(errorText(error))),
      )
  })
  try {
    return await session.run.execute()
  } finally {
    lines.close()
  }
}

/** Returns what a command shows. An action shows its outcome with the next status. */
function outcomeOf(move: DrillMove, text: string | null, line: string): string {
  if (text === null) return move.kind === 'declare' ? drillWords.story.entries.declared : say.ok
  if (move.kind !== 'look' || move.node === null) return text
  const word = (line.trim().split(/\s+/)[2] ?? '').toLowerCase()
  const lines = text.split('\n').filter((one) => one !== '' && one.toLowerCase().includes(word))
  if (lines.length === 0) return texts.window.drills.nothing
  const leftOut = move.at === 'node-log' ? Math.max(0, lines.length - LOG_LINES) : 0
  return [...(leftOut > 0 ? [say.earlierLines(leftOut)] : []), ...lines.slice(leftOut)].join('\n')
}

/** @throws FaultlineError for a line that is not a command */
export function moveOf(line: string, context = CLUSTER): DrillMove {
  const [command = '', ...words] = line.trim().split(/[\s,]+/)
  const { capabilities, services } = context
  const [node = ''] = words
  const ids = services.flatMap(({ nodes }) => nodes)
  const isAction = actionsFor(capabilities).some((action) => action === command)
  const needsNode = isAction ? drillActions[command as DrillAction].on === 'node' : ['status', 'log'].includes(command)
  if (needsNode && ids.length > 0 && !ids.includes(node)) throw usageError(refusal.ofServices.whichNode(command, ids))
  if (['calls', 'metrics'].includes(command) && drillViewsFor(capabilities).includes('calls'))
    return { kind: 'look', at: 'calls', node: null }
  if (command === 'changes' && drillViewsFor(capabilities).includes(command))
    return { kind: 'look', at: command, node: null }
  switch (command) {
    case 'ready':
    case 'declare':
    case 'hint':
      return { kind: command }
    case 'nodes':
      return { kind: 'look', at: 'nodes', node: null }
    case 'done':
      return { kind: 'finish' }
    case 'metrics':
    case 'status':
    case 'log':
      if (node === '') throw usageError(refusal.whichNode(command))
      return { kind: 'look', at: (command === 'log' ? 'node-log' : command) satisfies DrillView, node }
    case 'end':
      return { kind: 'end-action', id: node }
    case 'suspect':
      return { kind: 'hypothesis', hypothesis: hypothesisOf(words, context) }
    default:
      if (isAction)
        return { kind: 'act', action: command as DrillAction, node: command === 'set' ? assignmentOf(words) : node }
      throw usageError(refusal.notCommand(command, commandsText(capabilities)))
  }
}

/** Reads `NAME=VALUE`, also with blanks or a colon. */
const assignmentOf = (words: readonly string[]): string => words.join(' ').replace(/\s*[=:]\s*|\s+/, '=')

function hypothesisOf(words: readonly string[], context: DrillContext): Hypothesis {
  const split = words.indexOf('and')
  if (split > 0)
    return {
      causes: [words.slice(0, split), words.slice(split + 1)].flatMap((part) => hypothesisOf(part, context).causes),
      text: '',
    }
  const [word = '', ...places] = words
  const nodes = places.map((place) => place.replace('→', '->'))
  const causes = causesFor(context.capabilities)
  if (word === 'nothing') return { causes: [], text: '' }
  const cause = causes.find((one) => one === word)
  if (!cause) throw usageError(refusal.notCause(word, nearestWord(word, causes), causes))
  const known = [...new Set(context.services.flatMap(({ name, nodes: ids }) => [name, ...ids])), ...linkNames(context)]
  const unknown = known.length > 0 ? nodes.find((place) => !known.includes(place)) : undefined
  if (unknown !== undefined) throw usageError(refusal.ofServices.notPlace(unknown, known))
  return { causes: [{ cause, nodes }], text: '' }
}
