/**
 * Starts a described system once, without faults, and compares each answer with the pattern that is meant to match it.
 */
import { createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { formatDuration } from '@shared/plan/units'
import type { Ask, ClientProgram, Description, Pattern } from '@shared/system/description'
import { patternFor, type Scene } from '@shared/system/placeholders'
import type { ProgramAnswer } from '@shared/system/program'
import { brokenRules } from '@shared/system/rules'
import { type SettingTexts, valuesOf } from '@shared/system/settings'
import { ClientPrograms } from '../../../workload/client-programs'
import { Lab } from '../../lab'
import type { DataFolder } from '../../processes/paths'
import { freePorts, listening } from '../../processes/ports'
import { logTail } from '../../processes/logs'
import { passOn } from '../../processes/sockets'
import { type Answer, answerText, ask, askedText } from './ask'
import { type Command, commandsOf, findPrograms, provideEtcd, startable, writeFiles } from './commands'
import { findLeaks } from './leaks'
import { openToOthers } from '../../processes/listeners'
import { NodeProcesses } from './node-processes'

const ANSWER_WITHIN_MS = 2_000
const ASK_EVERY_MS = 100
const GONE_WITHIN_MS = 5_000
const VALUES = { key: 'faultline', value: 'tried1' }
const LOG_LINES = 8

/** One line of the result. The keys are public. */
export interface TrialStep {
  step: 'start' | 'ready' | 'status' | 'write' | 'read' | 'links' | 'addresses' | 'stop'
  node: string | null
  /** the command or the request */
  request: string | null
  /** what came back: the answer, or the end of the node's output */
  answer: string | null
  /** the pattern that matched, or should have matched, with its key in the description */
  pattern: string | null
  ok: boolean
  /** what to correct; also a hint after a step that worked */
  remedy: string | null
}

export interface TrialOptions {
  data: DataFolder
  description: Description
  /** the folder of the description */
  home: string
  settings: SettingTexts
  onStep(step: TrialStep): void
  isAborted(): boolean
}

/** @returns whether every step worked. @throws FaultlineError `missing` for a program that is not installed */
export async function trySystem(options: TrialOptions): Promise<boolean> {
  if (process.platform !== 'linux')
    throw new FaultlineError(
      'missing',
      'Described systems run only on Linux so far.',
      'Use a Linux computer, or a virtual machine with Linux.',
    )
  const { description, settings } = options
  const [broken] = brokenRules(
    description,
    valuesOf(description.settings, settings),
    description.nodes.length - description.support.length,
  )
  if (broken) throw new FaultlineError('usage', `${broken.message}.`)
  const trial = new Trial(options, new Lab(options.data))
  try {
    await trial.run()
  } finally {
    await trial.end()
  }
  return trial.hasWorked
}

/** Ends the steps: the others depend on the one that failed. */
class Failed extends Error {}

class Trial {
  hasWorked = false
  private scene!: Scene
  private readonly processes: NodeProcesses
  private readonly relays: Server[] = []
  private readonly exits = new Map<string, string>()
  private deadlineMs = 0

  constructor(
    private readonly options: TrialOptions,
    private readonly lab: Lab,
  ) {
    this.processes = new NodeProcesses(lab)
  }

  async run(): Promise<void> {
    const { description, home, settings } = this.options
    const { nodes, ports } = description
    const free = await freePorts(2 * nodes.length * ports.length)
    const places = nodes.map((id) => ({
      id,
      dir: join(this.lab.nodesDir, id),
      ports: Object.fromEntries(ports.map((port) => [port, { own: free.pop()!, public: free.pop()! }])),
    }))
    this.scene = { description, home, places, settings }
    await provideEtcd(description)
    findPrograms(this.scene)
    const commands = nodes.flatMap((node) => commandsOf(this.scene, node)) // first all of them, so that nothing starts if a program is missing
    this.deadlineMs = Date.now() + description.readyWithinMs
    try {
      for (const { own, public: port } of places.flatMap((place) => Object.values(place.ports)))
        this.relays.push(await relay(port, own))
      for (const node of nodes) writeFiles(this.scene, node)
      for (const command of commands) this.start(command)
      await this.checkReady()
      const leader = await this.checkStatus()
      await this.checkClient(leader)
      this.hasWorked = true
    } catch (error) {
      if (!(error instanceof Failed)) throw error
    } finally {
      await this.checkAddresses()
    }
  }

  async end(): Promise<void> {
    const left = await this.processes.killAll(GONE_WITHIN_MS)
    for (const relay of this.relays) relay.close()
    if (left.length > 0) {
      this.hasWorked = false
      this.report({ step: 'stop', answer: `still running: ${left.join(', ')}`, remedy: 'End these processes by hand.' })
    }
    await this.lab.close()
  }

  private start(command: Command): void {
    const { node, name, program, args } = command
    const request = [program, ...args]
      .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : JSON.stringify(word)))
      .join(' ')
    const [child] = this.processes.start([command])
    child!.once('exit', (code, signal) => this.exits.set(node, `${name} exited with ${signal ?? `code ${code}`}`))
    this.report({ step: 'start', node, request, ok: true })
  }

  private async checkReady(): Promise<void> {
    for (const [index, { node, ask: asked, ok }] of this.scene.description.ready.entries()) {
      for (const id of node === null ? this.scene.description.nodes : [node])
        await this.until('ready', id, asked, [[`ready[${index}].ok`, ok]])
    }
  }

  /** Asks until one node leads and all others follow. @returns the leader; null = the description has no status */
  private async checkStatus(): Promise<string | null> {
    const { status, nodes } = this.scene.description
    if (status === null) return null
    for (;;) {
      const answers = await Promise.all(
        nodes.map((node) => this.ask(status.ask, node, [status.leader, status.follower])),
      )
      const rows = answers.map((answer, index) => {
        const matches = (pattern: Pattern): boolean =>
          answer.text !== '' && patternFor(pattern, this.scene, nodes[index]!).test(answer.text)
        return {
          node: nodes[index]!,
          answer,
          role: matches(status.leader) ? 'leader' : matches(status.follower) ? 'follower' : null,
        } as const
      })
      const leaders = rows.filter(({ role }) => role === 'leader')
      const isOver = this.isOver()
      if (!isOver && (leaders.length !== 1 || rows.some(({ role }) => role === null))) {
        await delay(ASK_EVERY_MS)
        continue
      }
      for (const { node, answer, role } of rows) {
        const term = status.term === null ? null : patternFor(status.term, this.scene, node).exec(answer.text)?.[1]
        const isRight = role !== null && (role === 'follower' || leaders.length === 1)
        const remedy = isRight
          ? term === undefined
            ? `status.term ${status.term} does not match this answer, so the term is not known.`
            : null
          : leaders.length > 1 && role === 'leader'
            ? `status.leader matches the answers of ${leaders.map((row) => row.node).join(' and ')}. It must match only that of the leader.`
            : this.remedyFor(node, answer)
        this.report({
          step: 'status',
          node,
          request: askedText(status.ask, this.scene, node, {}),
          answer: answerText(answer),
          pattern:
            role === null
              ? `status.leader ${status.leader}, status.follower ${status.follower}`
              : `status.${role} ${status[role]}`,
          ok: isRight,
          remedy,
        })
      }
      if (rows.some(({ role }) => role === null)) throw new Failed()
      if (leaders.length !== 1) {
        if (leaders.length === 0)
          this.report({
            step: 'status',
            answer: 'no node leads',
            pattern: `status.leader ${status.leader}`,
            remedy: `No leader within ${formatDuration(this.scene.description.readyWithinMs)}. Compare the answers with status.leader.`,
          })
        throw new Failed()
      }
      return leaders[0]!.node
    }
  }

  private async checkClient(leader: string | null): Promise<void> {
    const { client, nodes } = this.scene.description
    const node = client.node ?? leader ?? nodes[0]!
    if (client.kind === 'program') return this.checkProgram(client, node)
    await this.until('write', node, client.write.ask, [['client.write.ok', client.write.ok]])
    const { read } = client
    if (!read) return
    await this.until('read', node, read.ask, [['client.read.ok', read.ok]], (answer) => {
      const value = patternFor(read.ok, this.scene, node, VALUES).exec(answer.text)?.[1]
      return value === VALUES.value
        ? null
        : `The group in client.read.ok holds ${JSON.stringify(value ?? '')}, but ${VALUES.value} was written. Move the brackets around the value.`
    })
    if (read.absent === null) return
    const absent = { ...VALUES, key: 'absent' }
    await this.until('read', node, read.ask, [['client.read.absent', read.absent]], () => null, absent)
  }

  /**
   * Lets one copy of the client program write and read. The two reads are passed to it together, if it works on several
   * requests.
   */
  private async checkProgram(client: ClientProgram, node: string): Promise<void> {
    let broken: string | null = null
    const programs = new ClientPrograms(
      { ...startable(client, this.scene, this.lab), copies: 1 },
      (what) => (broken = `${what[0]!.toUpperCase()}${what.slice(1)}`),
    )
    const check = async (op: 'write' | 'read', key: string, expected: string | null): Promise<void> => {
      for (;;) {
        const { answer, why } = await askProgram(
          programs,
          this.scene,
          op,
          node,
          key,
          op === 'write' ? VALUES.value : undefined,
          ANSWER_WITHIN_MS,
        )
        const isAnswered = answer?.outcome === 'ok'
        const ok = isAnswered && (op === 'write' || answer.value === expected)
        if (ok || broken !== null || this.isOver()) {
          const remedy = ok
            ? null
            : (broken ??
              (isAnswered
                ? `The value must be ${JSON.stringify(expected)}.`
                : answer
                  ? 'The client program reports this. See the log of the node too.'
                  : this.remedyFor(node, { text: '', why })))
          this.report({
            step: op,
            node,
            request: `${op} ${key}`,
            answer: answer ? JSON.stringify(answer) : why,
            ok,
            remedy,
          })
          if (ok) return
          throw new Failed()
        }
        await delay(ASK_EVERY_MS)
      }
    }
    try {
      await check('write', VALUES.key, null)
      const reads = await Promise.allSettled([check('read', VALUES.key, VALUES.value), check('read', 'absent', null)])
      for (const read of reads) if (read.status === 'rejected') throw read.reason
    } finally {
      programs.close()
    }
  }

  /**
   * Names the ports that other computers can reach, and the traffic between nodes that no fault on a link can reach.
   * That is no failure, since not every system can be told its address, and other faults work.
   */
  private async checkAddresses(): Promise<void> {
    const pids = this.processes.look()
    for (const { what, remedy } of await findLeaks(pids, this.scene.places))
      this.report({ step: 'links', answer: what, ok: true, remedy })
    for (const node of this.scene.description.nodes) {
      const ports = openToOthers(pids.get(node) ?? [])
      if (ports.length > 0)
        this.report({
          step: 'addresses',
          node,
          answer: `port ${ports.join(', ')} is open to other computers`,
          ok: true,
          remedy: 'Let the program listen on 127.0.0.1, if it has a setting for that.',
        })
    }
  }

  /** Repeats a request until its answer matches and has no other problem. */
  private async until(
    step: TrialStep['step'],
    node: string,
    asked: Ask,
    patterns: [key: string, pattern: Pattern][],
    problemOf: (answer: Answer) => string | null = () => null,
    values = VALUES,
  ): Promise<void> {
    for (;;) {
      const answer = await this.ask(
        asked,
        node,
        patterns.map(([, pattern]) => pattern),
        values,
      )
      const matching =
        answer.text === ''
          ? undefined
          : patterns.find(([, pattern]) => patternFor(pattern, this.scene, node, values).test(answer.text))
      const problem = matching ? problemOf(answer) : null
      const isDone = matching !== undefined && problem === null
      if (isDone || this.isOver()) {
        const remedy = isDone ? null : (problem ?? this.remedyFor(node, answer))
        this.report({
          step,
          node,
          request: askedText(asked, this.scene, node, values),
          answer: answerText(answer),
          pattern: (matching ? [matching] : patterns).map((pair) => pair.join(' ')).join(', '),
          ok: isDone,
          remedy,
        })
        if (isDone) return
        throw new Failed()
      }
      await delay(ASK_EVERY_MS)
    }
  }

  private ask(asked: Ask, node: string, patterns: readonly Pattern[], values = VALUES): Promise<Answer> {
    return ask(
      asked,
      this.scene,
      node,
      values,
      (text) => patterns.some((pattern) => patternFor(pattern, this.scene, node, values).test(text)),
      ANSWER_WITHIN_MS,
    )
  }

  /** Whether waiting is in vain: a process has exited, the time is up, or a person has stopped the trial. */
  private isOver(): boolean {
    return this.exits.size > 0 || Date.now() > this.deadlineMs || this.options.isAborted()
  }

  private remedyFor(node: string, answer: Answer): string {
    const [exited] = [...this.exits]
    if (exited) return `${exited[0]}: ${exited[1]}. Its output ends: ${logTail(this.lab.logFile(exited[0]), LOG_LINES)}`
    if (this.options.isAborted()) return 'The trial was stopped.'
    if (answer.text !== '') return 'Change the pattern so that it matches this answer, or change the request.'
    return `${answer.why ?? 'There was no answer'}. Does the command pass the port to the program? ${node}'s output ends: ${logTail(this.lab.logFile(node), LOG_LINES)}`
  }

  private report(step: Partial<TrialStep> & Pick<TrialStep, 'step'>): void {
    const { step: name, node = null, request = null, answer = null, pattern = null, ok = false, remedy = null } = step
    this.options.onStep({ step: name, node, request, answer, pattern, ok, remedy })
  }
}

/** Passes one request to a client program, directly to the port of the node. Returns null without an answer in time. */
async function askProgram(
  programs: ClientPrograms,
  { places, description }: Scene,
  op: 'read' | 'write',
  node: string,
  key: string,
  value: string | undefined,
  withinMs: number,
): Promise<{ answer: ProgramAnswer | null; why: string | null }> {
  const address = `127.0.0.1:${places.find(({ id }) => id === node)!.ports[description.client.port]!.own}`
  const now = (): number => performance.now() * 1e6
  const attempt = await programs.attempt(
    { op, key, ...(value !== undefined && { value }), node, address },
    { connectByNs: now() + withinMs * 1e6, readTimeoutMs: withinMs, deadlineNs: Infinity },
    now,
  )
  return attempt.kind === 'answer'
    ? { answer: attempt.ofProgram!, why: null }
    : { answer: null, why: `no answer within ${withinMs} ms` }
}

/** Passes on what arrives at a node's public port, as the router does in a run. */
async function relay(port: number, own: number): Promise<Server> {
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on('error', () => socket.destroy())
    passOn(socket, own)
  })
  await listening(server, port)
  return server
}
