import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'
import type { DrillBrief, LiveDrill } from '@shared/api/drills'
import type { LiveFrame } from '@shared/api/live'
import { FaultlineError, messageOf } from '@shared/failure'
import { drillWords, words } from '@shared/languages'
import { shipped } from '@shared/languages/shipped'
import { type DrillAction, drillActions } from '@shared/plan/drill'
import { nearestWord } from '@shared/plan/nearest'
import { alertOf } from '@shared/result/alert-text'
import { duration, moment, share } from '@shared/result/numbers'
import { liveP99Text } from '@shared/result/times'
import { type Cause, causes } from '@shared/run/diagnosis'
import { type DrillMove, type Hypothesis, HINT_POINTS, type Lookout } from '@shared/run/drill'
import { Archive } from '../../engine/archive'
import { bundledDrills, type Drill, drillIn, drillOfRun } from '../../engine/drills/library'
import { measureReference, saveReference, sessionFor } from '../../engine/drills/references'
import type { DrillSession } from '../../engine/drills/session'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { setHelp, withValues } from '../plan-file'
import { aligned, summaryOf } from '../summary'
import { wholeNumber } from '../values'
import type { Verb } from '../verb'

const STATUS_EVERY_MS = 10_000

export const drill: Verb = {
  name: 'drill',
  usage: '[NAME | FILE | RUN] [--set PATH=VALUE] [--seed N] [--measure] [--out FILE] [--allow-concurrent]',
  summary: 'find out what is wrong with a real cluster, and mend it; without a name, list the drills',
  example: 'faultline drill 01-carts',
  words: [0, 1],
  accepts: ['plan', 'run'],
  help: [
    '  NAME | FILE | RUN    a drill from the list, a sealed drill file, any plan, or what happened in a recorded run',
    setHelp,
    '  --seed N             repeat the drill with this seed (default: a new one)',
    '  --measure            play it without you: once nobody acts, once the remedy is applied. The debrief compares you with both',
    '  --out FILE           with --measure: store the result in FILE (default: in the data folder)',
    '  --allow-concurrent   with --measure: measure even if another run does',
  ].join('\n'),
  async run({ positionals, values, sets, out }) {
    if (positionals[0] === undefined) {
      const { found } = bundledDrills()
      const rows = found.map(({ brief }) => [
        brief.id,
        `level ${brief.level}`,
        brief.system,
        `up to ${duration(brief.durationMs)}`,
        brief.service,
      ])
      out.line(
        [...aligned(rows), '', 'Play one with `faultline drill NAME`. The window has the full version.'].join('\n'),
      )
      out.document({ drills: found.map(({ brief }) => brief) })
      return EXIT.held
    }
    const seed = values.seed === undefined ? null : wholeNumber('--seed', values.seed, 0)
    using archive = await Archive.open()
    const allowConcurrent = values['allow-concurrent'] === true
    const chosen = findDrill(positionals[0], archive, (text) => withValues(text, sets))
    if (values.measure === true) {
      out.line(
        `Measuring ${chosen.brief.id} with seed ${seed ?? 1}: this takes up to ${duration(2 * chosen.brief.durationMs)}.`,
      )
      const measured = await measureReference(archive, chosen, seed ?? 1, {
        allowConcurrent,
        onFrame: statusPrinter(out.line),
      })
      saveReference(
        archive,
        chosen.brief.id,
        measured,
        typeof values.out === 'string' ? resolve(values.out) : undefined,
      )
      out.line(
        `Nobody acts: ${measured.unattended} user-seconds. The remedy at once: ${measured.byTheBook ?? 'none'}. Outside the objective after ${duration(measured.visibleMs)}, first page after ${duration(measured.pageMs)}.`,
      )
      out.document(measured)
      return EXIT.held
    }
    const session = sessionFor(archive, chosen, seed, statusPrinter(out.line))
    await session.run.begin()
    const { model } = await play(session, chosen.brief, out.line)
    out.line(summaryOf(model))
    out.document(model.drill ?? null)
    return model.drill?.void === null ? EXIT.held : EXIT.inconclusive
  },
}

/** @param change is applied to a plan, but not to a bundled or sealed drill */
export function findDrill(
  name: string,
  archive: Pick<Archive, 'planOf'> & { store: Pick<Archive['store'], 'hasRun'> },
  change: (text: string) => string,
): Drill {
  if (existsSync(name)) return drillIn(name, change)
  if (archive.store.hasRun(name)) {
    const { text, drill } = archive.planOf(name)
    const changed = change(text)
    return drillOfRun({ text: changed, drill: changed === text ? drill : null })
  }
  const { found } = bundledDrills()
  const drill = found.find(({ brief }) => brief.id === name)
  if (drill) return drill
  const near = nearestWord(
    name,
    found.map(({ brief }) => brief.id),
  )
  throw new FaultlineError(
    'usage',
    `There is no drill, no file and no run "${name}".`,
    near ? `Did you mean ${near}?` : '`faultline drill` lists the drills, and `faultline runs` the recorded runs.',
  )
}

/**
 * Prints what an operator can see: each message, alert and outcome of an action, and a line whenever the state changes,
 * and regularly.
 */
function statusPrinter(print: (line: string) => void): (frame: LiveFrame) => void {
  let nextMs = 0
  let last = ''
  const told = new Set<string>()
  return ({ nowMs, state, reason, leader, load, nodes, alerts, drill: live, ended }) => {
    if (ended || nowMs < 0) return
    const news = [
      ...(live?.messages ?? []).map(({ from, text }) => drillWords.story.entries.message(shipped(from), shipped(text))),
      ...alerts.flatMap((alert) => {
        const about = [words.timeline.severity[alert.severity], moment(alert.firedMs)] as const
        return [
          drillWords.alert(...about, alertOf(alert)),
          ...(alert.resolvedMs === null ? [] : [drillWords.resolved(...about, alert.slo)]),
        ]
      }),
      ...(live?.actions ?? []).map(actionText),
      ...(live?.over
        ? [`${drillWords.over[live.over]} Say what it was with \`suspect\`, then read the debrief with \`done\`.`]
        : []),
    ]
    for (const line of news.filter((one) => !told.has(one) && told.add(one)))
      print(`${moment(nowMs).padStart(8)}  ${line}`)
    const down = nodes.filter((node) => node.state === 'down').map(({ id }) => id)
    const now = `${state}${leader?.node ?? ''}${down.join()}`
    if (now === last && nowMs < nextMs) return
    last = now
    nextMs = nowMs + STATUS_EVERY_MS
    const parts = [
      reason === '' ? state : `${state} (${reason})`,
      leader ? `${leader.node} leads` : 'no leader',
      ...(load.availability === null ? [] : [`${share(load.availability)} good`]),
      `p99 ${load.p99 === null ? duration(load.max) : liveP99Text(load)}`,
      ...(load.failedP50 === null ? [] : [`failed after ${duration(load.failedP50)}`]),
    ]
    print(
      `${moment(nowMs).padStart(8)}  ${[...parts, ...(down.length > 0 ? [`no answer from ${down.join(', ')}`] : [])].join('  ')}`,
    )
  }
}

function actionText({ id, action, node, state, reason }: LiveDrill['actions'][number]): string {
  const name = `${drillWords.actions[action]}${node === '' ? '' : ` ${node}`}`
  if (state === 'failed') return `${name}: not possible: ${reason}`
  return state === 'on'
    ? `${name}: in effect. \`end ${id}\` ends it.`
    : `${name}: ${state === 'done' ? 'done' : 'in progress'}.`
}

const actionNames = (on: (typeof drillActions)[DrillAction]['on']): string =>
  Object.entries(drillActions)
    .flatMap(([name, action]) => (action.on === on ? [name] : []))
    .join(' · ')

const COMMANDS = `Commands:
  metrics NODE [WORD] · status NODE · log NODE [WORD]   look at a node; WORD selects lines, e.g. metrics n1 fsync
  declare                                 declare an incident
  suspect CAUSE [NODE…] [and CAUSE [NODE…]]   say what is wrong, and where; or: suspect nothing
      ${causes.join(', ')}
  ${actionNames('node')}   act on a node: restart n2
  ${[actionNames('clients'), actionNames('cluster')].join(' · ')}   act on the clients, or on all nodes
  end ID                                  end an action that lasts
  hint                                    only after \`declare\`; costs ${HINT_POINTS} points
  done                                    end the drill and read the debrief`

/** Reads commands from standard input until the drill ends. */
async function play(
  session: DrillSession,
  { service, brief, system, nodes, requestsPerS, objective }: DrillBrief,
  print: (line: string) => void,
) {
  print(
    [
      `${service}: ${nodes} nodes (${system}), ${requestsPerS} requests per second`,
      brief,
      ...(objective === null ? [] : [`Objective: ${objective}.`]),
      '',
    ].join('\n'),
  )
  print(`${COMMANDS}\n`)
  const lines = createInterface({ input: process.stdin })
  using _ = onInterrupt(() => session.run.stop('person'))
  let done = Promise.resolve() // one command after the other
  lines.on('line', (line) => {
    if (line.trim() === '') return
    let move: DrillMove
    try {
      move = moveOf(line)
    } catch (error) {
      return print(messageOf(error))
    }
    done = done
      .then(() => session.move(move))
      .then(
        (text) => print(outcomeOf(move, text, line)),
        (error: unknown) => print(messageOf(error)),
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
  const word = move.kind === 'look' ? line.trim().split(/\s+/)[2] : undefined
  if (text !== null)
    return word === undefined
      ? text
      : text
          .split('\n')
          .filter((one) => one.toLowerCase().includes(word.toLowerCase()))
          .join('\n')
  return move.kind === 'declare' ? drillWords.story.entries.declared : 'OK'
}

/** @throws FaultlineError for a line that is not a command */
export function moveOf(line: string): DrillMove {
  const [verb = '', ...words] = line.trim().split(/[\s,]+/)
  const [node = ''] = words
  switch (verb) {
    case 'declare':
    case 'hint':
      return { kind: verb }
    case 'done':
      return { kind: 'finish' }
    case 'metrics':
    case 'status':
    case 'log':
      if (node === '') throw new FaultlineError('usage', `Whose? For example: ${verb} n1`)
      return { kind: 'look', at: (verb === 'log' ? 'node-log' : verb) satisfies Lookout, node }
    case 'end':
      return { kind: 'end-action', id: node }
    case 'suspect':
      return { kind: 'hypothesis', hypothesis: hypothesisOf(words) }
    default:
      if (Object.hasOwn(drillActions, verb)) return { kind: 'act', action: verb as DrillAction, node }
      throw new FaultlineError('usage', `"${verb}" is not a command.\n${COMMANDS}`)
  }
}

function hypothesisOf(words: readonly string[]): Hypothesis {
  const split = words.indexOf('and')
  if (split > 0)
    return {
      causes: [words.slice(0, split), words.slice(split + 1)].flatMap((part) => hypothesisOf(part).causes),
      text: '',
    }
  const [word = '', ...nodes] = words
  if (word === 'nothing') return { causes: [], text: '' }
  const cause = causes.find((one) => one === word)
  if (!cause)
    throw new FaultlineError(
      'usage',
      `"${word}" is not a cause${nearestWord(word, [...causes]) ? `: did you mean ${nearestWord(word, [...causes])}?` : '.'} The causes are ${causes.join(', ')}, and "nothing".`,
    )
  return { causes: [{ cause: cause satisfies Cause, nodes }], text: '' }
}
