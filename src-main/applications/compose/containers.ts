/** The containers of a running system: opens and closes the lab's project and its links, and gives each node its runner. */
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { changedVariablesOf } from '@shared/descriptions/compose/variables'
import type { Service } from '@shared/descriptions/description'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { findEngine } from '../../lab/containers/engine'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import { isAccepting } from '../../lab/processes/ports'
import type { FollowedOrder } from '../../tap/messages'
import type { NodeSettings } from '../nodes/node-settings'
import { noteOf } from '../third-parties/findings'
import { Container } from './container'
import { ContainerRunner } from './container-runner'
import type { Egress, EgressListener } from './egress/egress'
import { EngineWatch } from './engine-watch'
import { HealthCheck } from './health-check'
import { LabProject } from './lab-project'
import { ContainerLinks } from './links'
import { Sidecars } from './sidecars'

const say = message.containerNodes

export class Containers {
  /** `open` fills it step by step, so that `close` ends as much as was begun */
  private readonly opened: { watch?: EngineWatch; project?: LabProject; links?: ContainerLinks; sidecars?: Sidecars } =
    {}
  private readonly runners: ContainerRunner[] = []
  private isClosing = false

  constructor(
    private readonly cluster: ClusterContext,
    private readonly configured: Configured,
    private readonly settings: NodeSettings,
  ) {}

  /** It is known when `open` has resolved, as are the links. */
  get project(): LabProject {
    return this.opened.project!
  }

  /** undefined until the project has been created */
  get egress(): Egress | undefined {
    return this.opened.project?.egress
  }

  get links(): ContainerLinks {
    return this.opened.links!
  }

  get sidecars(): Sidecars {
    return this.opened.sidecars!
  }

  /** Creates the containers without starting them, and starts the ambassadors. `close` has to follow in any case. */
  async open(contexts: readonly PlaceholderContext[], signal: AbortSignal): Promise<void> {
    const { cluster, opened } = this
    const engine = await findEngine()
    const outside: EgressListener = {
      stopped: (finding) => cluster.note('error', noteOf(finding)),
      broken: (what) => cluster.broken(what),
    }
    const owner = { lab: cluster.lab, outside, followsCommits: cluster.settings.followsCommits ?? false }
    opened.project = await LabProject.create(owner, engine, this.configured, contexts, signal)
    signal.throwIfAborted()
    opened.sidecars = new Sidecars(cluster, opened.project)
    opened.watch = new EngineWatch(cluster, engine)
    await opened.watch.start(opened.project.labels)
    opened.links = await ContainerLinks.start(cluster, opened.project, contexts, this.configured, signal)
  }

  createRunner(node: NodeProcess, { description }: PlaceholderContext): ContainerRunner {
    return this.runnerOf(node.id, description, () => this.cluster.clientPortChanged(node, false))
  }

  /**
   * Whether a container that has been ready still listens: the image of a database may run a first server while it
   * initializes. The container also gets its sidecar now, whose start then costs nothing in the measured time.
   */
  async isServing(node: NodeProcess, { kind }: Service): Promise<boolean> {
    await this.sidecars.prepare(node)
    return kind !== 'server' || isAccepting(node.http)
  }

  containerOf(node: string): Container {
    return new Container(this.opened.watch!, this.project.containerOf(node))
  }

  runStep({ service, description }: PlaceholderContext): Promise<void> {
    return this.runnerOf(service!.name, description).runOnce(description.readyWithinMs)
  }

  /** Passes on an order to the taps, for the ports that containers dial. */
  async follow(order: FollowedOrder): Promise<void> {
    if (!this.isClosing) await this.opened.links?.follow(order)
  }

  /** Returns the pid of the bridge by name, if it runs. */
  processes(): Record<string, number | null> {
    return this.opened.links?.processes() ?? {}
  }

  /** Kills the containers and ends the bridge. Returns what still runs. `Lab.close` removes what is in the engine. */
  async close(): Promise<Text[]> {
    const { watch, links, sidecars } = this.opened
    this.isClosing = true
    this.egress?.close()
    await sidecars?.close()
    const [left = []] = await Promise.all([links?.close(), ...this.runners.map((runner) => runner.end())])
    watch?.close()
    return left
  }

  /** Gives a stopped container the variables of its next start. */
  private async applyValues(node: string, container: Container): Promise<void> {
    const { project, settings } = this
    const start = settings.nextStart(node)
    const changed = await project.renew(node, changedVariablesOf(start.context.service!, start.context, node))
    container.id = project.containerOf(node)
    settings.launched(node, { ...start, pid: null, changed })
  }

  /** @param onDead is called as soon as it is dead, which is before its exit is reported */
  private runnerOf(
    node: string,
    { readyWithinMs }: PlaceholderContext['description'],
    onDead?: () => void,
  ): ContainerRunner {
    const { cluster, project, links } = this
    const spec = project.specOf(node)
    const container = this.containerOf(node)
    const failed = (error: unknown): void => void (this.isClosing || cluster.broken(errorText(error)))
    const runner = new ContainerRunner({
      node,
      container,
      health: new HealthCheck(container, { isRequired: spec.mustBeHealthy, readyWithinMs }, (failure) =>
        cluster.note('error', say.health.givenUp(node, failure)),
      ),
      logFile: cluster.lab.logFile(node),
      spec,
      nowNs: () => cluster.clock.nowNs(),
      isSystemUp: () => cluster.isUp,
      isClosing: () => this.isClosing,
      beforeStart: () => this.applyValues(node, container),
      onStarted: () => links.nodeStarted(node).catch(failed),
      onFailure: (why) => cluster.note('error', why),
      onDead: () => {
        if (this.isClosing) return
        links.nodeExited(node).catch(failed)
        onDead?.()
      },
    })
    this.runners.push(runner)
    return runner
  }
}
