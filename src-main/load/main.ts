/**
 * Entry point of the load generator. It reads its configuration from the environment and talks to the engine over the
 * IPC channel. On a system that stays warm, it sends the loads of several runs.
 */
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import { isMessage, packed } from '@shared/languages/text'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { WorkloadCommand, WorkloadConfig, WorkloadReport } from './protocol'
import { ClientPrograms } from './client-programs'
import { readConfig, validated } from './config'
import { ClientGroups, loadWorkload, type WorkloadOf } from './groups'
import { LongWaits } from './long-waits'
import { LoopLag } from './loop-lag'
import { newDraws, secretsOf } from './named/requests'
import { UsualAnswers } from './named/usual-answers'
import { Outbox } from './outbox'
import { createTimer, measureTimerLagsMs, type Timer } from './timer'

const REPORT_EVERY_MS = 200
/** After `stop`, the engine waits for the last requests, so their end is noticed sooner. */
const DONE_EVERY_MS = 10

process.on('disconnect', () => process.exit(0))
process.on('uncaughtException', (error) => void die(error))
run().catch(die)

async function run(): Promise<void> {
  const first = readConfig(process.env)
  const { described } = first
  const secrets = described?.kind === 'named' ? secretsOf(described, reportCredential) : undefined
  const draws = newDraws(first.seed)
  const loadOf = (config: WorkloadConfig): Load => {
    const usual = new UsualAnswers()
    return { config, usual, workloadOf: loadWorkload(config, secrets, draws, usual) }
  }
  const firstLoad = loadOf(first)
  let onWake = (): void => undefined
  const setOnWake = (wake: () => void): void => void (onWake = wake)
  const timer = await createTimer(() => onWake())
  if (first.isEarly) await toldToPrepare()
  const timerLagsMs = await measureTimerLagsMs(timer, setOnWake)
  const lasting: Lasting = { secrets, timer, setOnWake, timerLagsMs }
  let carryOut = prepareLoad(firstLoad, lasting)
  process.on('message', (command: WorkloadCommand) => {
    if (command.type !== 'next') return carryOut(command)
    carryOut = prepareLoad(loadOf(validated(command.config)), lasting)
  })
}

interface Load {
  config: WorkloadConfig
  workloadOf: WorkloadOf
  usual: UsualAnswers
}

/** What all loads of the process share. */
interface Lasting {
  secrets: Secrets | undefined
  timer: Timer
  setOnWake(wake: () => void): void
  timerLagsMs: number[]
}

/** Reports that a load is ready to start. @returns the function that carries out the commands for it */
function prepareLoad({ config, workloadOf, usual }: Load, lasting: Lasting): (command: WorkloadCommand) => void {
  const { secrets, timer, setOnWake, timerLagsMs } = lasting
  const { described } = config
  const loopLag = new LoopLag()
  let groups: ClientGroups | null = null
  let loadStartNs = 0n
  let isDone = false
  const tickers: NodeJS.Timeout[] = []
  let leader: string | null = null
  const longWaits = new LongWaits((wait, endNs) => void report({ type: 'long-wait', wait, endNs }))

  const outbox = new Outbox(report, () => {
    const { user, system } = process.cpuUsage()
    const reading = groups?.reading() ?? { atNs: 0, inFlight: 0, overdue: 0, late: 0, oldestMs: null, groups: [] }
    return {
      ...reading,
      loopLagMsMax: loopLag.takeMsMax(),
      cpuMs: (user + system) / 1000,
      rssBytes: process.memoryUsage.rss(),
    }
  })
  const programs = new Map<string, ClientPrograms>()
  let nextTurn: NodeJS.Immediate | undefined
  const onClock = (ns: number | null): bigint | null => (ns === null ? null : loadStartNs + BigInt(ns))
  const sendDue = (): void => {
    clearImmediate(nextTurn)
    const nextNs = groups?.sendDue() ?? null
    const dueNs = onClock(nextNs)
    // The timer's calls are handled before answers are read. While requests are late, they would leave no time for that,
    // so `setImmediate` is used.
    const isLate = dueNs !== null && dueNs <= process.hrtime.bigint()
    if (isLate) nextTurn = setImmediate(sendDue)
    if (isLate || nextNs === null) timer.wakeAt(null)
    else timer.wakeAt(dueNs, onClock(groups!.dueAfter(nextNs)))
  }
  setOnWake(sendDue)

  const start = (atNs: number): void => {
    if (groups) throw new Error('start: the load has already started')
    loadStartNs = BigInt(config.originNs) + BigInt(Math.round(atNs))
    const now = (): number => Number(process.hrtime.bigint() - loadStartNs)
    const running = (groups = new ClientGroups(config, workloadOf, outbox, now, programs, longWaits))
    if (leader !== null) running.follow(leader)
    sendDue()
    loopLag.start() // delays before the load don't count
    tickers.push(
      setInterval(() => void (running.reportIntervals() ? finish(running) : outbox.flush()), REPORT_EVERY_MS),
    )
  }
  const stop = (running: ClientGroups): void => {
    running.stop()
    sendDue()
    if (!isDone) tickers.push(setInterval(() => void (running.reportIntervals() && finish(running)), DONE_EVERY_MS))
  }
  const finish = async (running: ClientGroups): Promise<void> => {
    if (isDone) return
    isDone = true
    for (const ticker of tickers) clearInterval(ticker)
    loopLag.stop()
    longWaits.end()
    running.close()
    await outbox.drain()
    for (const result of usual.results()) await report({ type: 'answers', ...result })
    await report({ type: 'done', ...running.totals() })
  }

  const carryOut = (command: WorkloadCommand): void => {
    if (command.type === 'start') start(command.atNs)
    else if (command.type === 'leader') {
      leader = command.node
      groups?.follow(leader)
    } else if (command.type === 'fault') {
      usual.noteFault(command.id, command.isInForce)
      if (command.isInForce) longWaits.begin(command.id)
      else longWaits.end(command.id)
    } else if (command.type === 'stop') {
      if (groups) stop(groups)
      else void report({ type: 'done', intended: 0, notSent: 0 })
    } else if (command.type === 'change') {
      const { order, group, id, change } = command
      const failure = groups ? groups.change(group, id, change) : message.processes.load.notStarted
      sendDue()
      void report({ type: 'changed', order, failure: packed(failure) })
    } else throw new Error(`unknown command ${JSON.stringify(command)}`)
  }
  void report({ type: 'ready', timerLagsMs })
  // Only now, because their start can take all processors for seconds.
  const program = described?.kind === 'named' ? described.program : described
  if (program?.kind === 'program')
    for (const { load } of config.groups)
      programs.set(load.name, new ClientPrograms(program, (what) => void die(what), secrets))
  return carryOut
}

/** Commands before `prepare` name leaders that may be gone by then, so they are skipped. Later ones are queued. */
function toldToPrepare(): Promise<void> {
  return new Promise((resolve) => {
    const read = ({ type }: WorkloadCommand): void => {
      if (type !== 'prepare') return
      process.off('message', read)
      resolve()
    }
    process.on('message', read)
  })
}

/** Resolves when the channel has accepted the message. If the channel is closed, `disconnect` ends the process. */
function report(message: WorkloadReport): Promise<void> {
  return new Promise((resolve) => {
    if (!process.connected || !process.send) return resolve()
    process.send(message, () => resolve())
  })
}

function reportCredential(value: string, placeholder: string): void {
  void report({ type: 'credential', value, placeholder })
}

async function die(error: unknown): Promise<void> {
  const why = isMessage(error) ? error : errorText(error)
  process.stderr.write(`load generator: ${why}\n`)
  await report({ type: 'fatal', message: packed(why) })
  process.exit(1)
}
