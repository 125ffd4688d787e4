/**
 * `system try` for a cluster. It compares each answer with the pattern that is meant to match it. At the end it restarts
 * one node, and looks for traffic that no fault on a link could reach.
 *
 * It starts the nodes itself, without `Cluster`: it needs no Toxiproxy, and shows the answers that a run only waits for.
 */
import { createServer, type Server } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { formatDuration } from '@shared/yaml/units'
import { type Pattern, textFor } from '@shared/descriptions/description'
import { patternFor, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { Lab } from '../../lab/lab'
import { freePorts, listening } from '../../lab/processes/ports'
import { passOn } from '../../lab/processes/sockets'
import { findLeaks, type Leak } from '../links/leaks'
import { answerText, askedText } from '../nodes/ask'
import { type CommandToRun, commandsOf, findPrograms, givenPorts } from '../nodes/commands'
import { nodeFolder, prepareFolder } from '../nodes/folders'
import { NodeProcesses } from '../nodes/node-processes'
import { unmetCheck } from '../nodes/ready'
import { checkClient } from './client'
import { ASK_EVERY_MS, Failed, inLab, openPortSteps, startStep, stopStep, type TrialOptions, TrialSteps } from './steps'

const GONE_WITHIN_MS = 5_000
/** A node can be ready before its peers have connected to it again. */
const RECONNECTED_WITHIN_MS = 1_000

/** @returns whether no step failed. @throws FaultlineError `missing` for a program that is not installed */
export async function tryCluster(options: TrialOptions, secrets: Secrets): Promise<boolean> {
  const { nodes, ports } = options.description
  const free = await freePorts(2 * nodes.length * ports.length)
  return inLab(options, nodes, async (lab) => {
    const trial = new ClusterTrial(new TrialSteps({ ...contextOf(options, lab, free), secrets }, lab, options))
    try {
      await trial.run()
    } finally {
      await trial.end()
    }
    return trial.hasWorked
  })
}

function contextOf({ description, home, settings }: TrialOptions, lab: Lab, free: number[]): PlaceholderContext {
  const places = description.nodes.map((id) => ({
    id,
    dir: nodeFolder(lab, description, id),
    ports: Object.fromEntries(description.ports.map((port) => [port, { own: free.pop()!, public: free.pop()! }])),
  }))
  return { description, home, places, settings }
}

class ClusterTrial {
  hasWorked = false
  private readonly context: PlaceholderContext
  private readonly processes: NodeProcesses
  private readonly relays: Server[] = []
  /** the first one of each kind */
  private readonly leaks = new Map<Leak['kind'], Leak>()
  /** the processes whose exit would be a failure, by pid */
  private readonly watched = new Set<number>()

  constructor(private readonly steps: TrialSteps) {
    this.context = steps.context
    this.processes = new NodeProcesses(steps.lab)
  }

  async run(): Promise<void> {
    const { description, places } = this.context
    const { nodes } = description
    findPrograms(this.context)
    const commands = nodes.flatMap((node) => commandsOf(this.context, node)) // nothing starts if a program is missing
    this.steps.beginWaiting()
    try {
      for (const { own, public: port } of places.flatMap((place) => Object.values(place.ports)))
        this.relays.push(await relay(port, own))
      for (const node of nodes) prepareFolder(this.steps.lab, this.context, node)
      for (const command of commands) this.start(command)
      for (const command of commands)
        this.steps.report(startStep(command, textFor(description.run[command.name]!, command.node)!))
      await this.checkReady()
      await checkClient(this.steps, await this.checkStatus())
      this.hasWorked = true
      if (nodes.length > 1) await this.checkRestart(nodes[0]!)
    } catch (error) {
      if (!(error instanceof Failed)) throw error
    } finally {
      await this.checkAddresses()
    }
  }

  async end(): Promise<void> {
    const left = await this.processes.killAll(GONE_WITHIN_MS)
    for (const server of this.relays) server.close()
    if (left.length === 0) return
    this.hasWorked = false
    this.steps.report(stopStep(left.join(', ')))
  }

  private start(command: CommandToRun): void {
    const { node, name } = command
    const child = this.processes.start([command])[0]!
    this.watched.add(child.pid!)
    child.once('exit', (code, signal) => {
      if (!this.watched.has(child.pid!)) return
      const explanation = this.processes.explainExit(command, code)
      this.steps.exit ??= { node, name, how: signal ?? message.processes.exitCode(code), explanation }
    })
  }

  private async checkReady(): Promise<void> {
    for (const [index, { node, ask: asked, ok }] of this.context.description.ready.entries()) {
      for (const id of node === null ? this.context.description.nodes : [node])
        await this.steps.until('ready', id, asked, [[`ready[${index}].ok`, ok]])
    }
  }

  /** Asks until one node leads and all others follow. @returns the leader; null = the description has no status */
  private async checkStatus(): Promise<string | null> {
    const { status, nodes } = this.context.description
    if (status === null) return null
    for (;;) {
      const answers = await Promise.all(
        nodes.map((node) => this.steps.ask(status.ask, node, [status.leader, status.follower])),
      )
      const rows = answers.map((answer, index) => {
        const matches = (pattern: Pattern): boolean =>
          answer.text !== '' && patternFor(pattern, this.context, nodes[index]!).test(answer.text)
        return {
          node: nodes[index]!,
          answer,
          role: matches(status.leader) ? 'leader' : matches(status.follower) ? 'follower' : null,
        } as const
      })
      const leaders = rows.filter(({ role }) => role === 'leader')
      const isOver = this.steps.isOver()
      if (!isOver && (leaders.length !== 1 || rows.some(({ role }) => role === null))) {
        await delay(ASK_EVERY_MS)
        continue
      }
      for (const { node, answer, role } of rows) {
        const term = status.term === null ? null : patternFor(status.term, this.context, node).exec(answer.text)?.[1]
        const isRight = role !== null && (role === 'follower' || leaders.length === 1)
        const remedy = isRight
          ? term === undefined
            ? message.systems.trial.noTerm(status.term!)
            : null
          : leaders.length > 1 && role === 'leader'
            ? message.systems.trial.severalLeaders(leaders.map((row) => row.node))
            : this.steps.remedyFor(node, answer)
        this.steps.report({
          step: 'status',
          node,
          request: askedText(status.ask, this.context, node, {}),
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
          this.steps.report({
            step: 'status',
            answer: message.systems.trial.noLeader,
            pattern: `status.leader ${status.leader}`,
            remedy: message.systems.trial.noLeaderInTime(formatDuration(this.context.description.readyWithinMs)),
          })
        throw new Failed()
      }
      return leaders[0]!.node
    }
  }

  /**
   * Kills a node and starts it again, as the fault `crash` does. Some direct connections are opened only then: when the
   * ZooKeeper server with the lowest id returns, its peers call it back at the address on which it listens.
   */
  private async checkRestart(node: string): Promise<void> {
    const { steps, processes } = this
    await this.lookForLeaks()
    steps.beginWaiting()
    for (const pid of processes.pidsOf(node)) this.watched.delete(pid)
    while (processes.signal(node, 'SIGKILL').length > 0 && !steps.isOver()) await delay(ASK_EVERY_MS)
    for (const command of commandsOf(this.context, node)) this.start(command)
    let unmet: Message | null
    while ((unmet = await unmetCheck(this.context, node)) !== null && !steps.isOver()) await delay(ASK_EVERY_MS)
    if (unmet === null) await delay(RECONNECTED_WITHIN_MS)
    if (steps.isAborted()) return
    const interruption = steps.interruption()
    if (unmet === null && interruption === null) return steps.report({ step: 'restart', node, ok: true })
    steps.report({
      step: 'restart',
      node,
      answer: unmet,
      warning: true,
      remedy: message.systems.trial.notBack(
        node,
        interruption ?? message.systems.trial.outputEnds(node, steps.outputOf(node)),
      ),
    })
  }

  private async lookForLeaks(): Promise<void> {
    const nodes = this.context.places.map((place) => ({ ...place, given: givenPorts(this.context, place.id) }))
    for (const leak of await findLeaks(this.processes.look(), nodes))
      if (!this.leaks.has(leak.kind)) this.leaks.set(leak.kind, leak)
  }

  /**
   * Names the ports that other computers can reach, and the traffic between nodes that no fault on a link can reach.
   * These are warnings, since not every system can be told its address, and other faults work.
   */
  private async checkAddresses(): Promise<void> {
    await this.lookForLeaks()
    for (const { what, remedy } of this.leaks.values())
      this.steps.report({ step: 'links', answer: what, warning: true, remedy })
    for (const step of await openPortSteps(this.processes, this.context.description.nodes)) this.steps.report(step)
  }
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
