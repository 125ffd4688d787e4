/** Processes that use processor time for `cpu` faults: one per fault and node. */
import type { ChildProcess } from 'node:child_process'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { BURNER_CONFIG_ENV, type BurnerConfig, type BurnerReport } from '../lab/burner/protocol'
import { FaultlineError } from '@shared/failure'
import { exited, firstMessage } from '../lab/processes/processes'
import type { Lab } from '../lab/lab'

const say = message.lab.process

const READY_WITHIN_MS = 5_000
const GONE_WITHIN_MS = 2_000

interface Burner {
  child: ChildProcess
  /** processor time used, in cores: one reading per report */
  coresBusy: number[]
  ending: boolean
}

export class Burners {
  private readonly running = new Map<string, Burner>()

  constructor(
    private readonly lab: Lab,
    /** called when a burner exits unexpectedly */
    private readonly onLost: (what: Message) => void,
  ) {}

  /**
   * Starts a burner and resolves with its first report.
   * @throws FaultlineError `instrument` if there is none in time
   */
  async start(fault: string, node: string, config: BurnerConfig): Promise<void> {
    const key = keyOf(fault, node)
    if (this.running.has(key)) return
    const name = `burner-${fault}-${node}`
    const child = this.lab.launch('burner', name, { [BURNER_CONFIG_ENV]: config })
    const burner: Burner = { child, coresBusy: [], ending: false }
    this.running.set(key, burner)
    child.on('message', (report) => {
      const { cpuMs, elapsedMs } = report as BurnerReport
      burner.coresBusy.push(cpuMs / elapsedMs)
    })
    child.on('exit', (code, signal) => {
      this.running.delete(key)
      if (!burner.ending) this.onLost(say.exited(name, code, signal))
    })
    const first = await firstMessage(child, () => true, READY_WITHIN_MS)
    if (first === null) throw new FaultlineError('instrument', say.notStartedWithin(name, READY_WITHIN_MS))
  }

  /** Ends a burner, if there is one. @throws FaultlineError `instrument` if it doesn't exit */
  async end(fault: string, node: string): Promise<void> {
    const key = keyOf(fault, node)
    if (!(await this.endOne(key))) throw new FaultlineError('instrument', say.survived(`burner-${fault}-${node}`))
  }

  /** Returns the names of the burners that are still running. */
  async endAll(): Promise<string[]> {
    const ended = await Promise.all(
      [...this.running.keys()].map(async (key) => ((await this.endOne(key)) ? [] : [`burner ${key}`])),
    )
    return ended.flat()
  }

  /** Returns the readings of each running burner of a fault since its start, in cores. */
  readings(fault: string, nodes: readonly string[]): number[][] {
    return nodes.flatMap((node) => {
      const burner = this.running.get(keyOf(fault, node))
      return burner ? [burner.coresBusy] : []
    })
  }

  private async endOne(key: string): Promise<boolean> {
    const burner = this.running.get(key)
    if (!burner) return true
    burner.ending = true
    burner.child.kill('SIGKILL')
    return exited(burner.child, GONE_WITHIN_MS)
  }
}

const keyOf = (fault: string, node: string): string => `${fault} ${node}`
