/** The container of the resolver or of a relay, whose program is `program.ts`. It is removed with the rest of the lab. */
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Addresses } from '@shared/descriptions/compose/egress'
import { z } from 'zod'
import { type Engine, LAB_IMAGE } from '../../../lab/containers/engine'
import { stdoutOf } from '../../../lab/containers/streams'
import { KEEP_AWAY } from '../generated-project'
import type { EgressOrder, EgressReport } from './program'

/** `program.ts`, bundled by `mainConstants` */
declare const EGRESS_SCRIPT: string

/** The engine connects containers to a network one after the other. */
const STARTED_WITHIN_MS = 120_000
const NOBODY = '65534:65534'

const inspected = z.object({
  NetworkSettings: z.object({ Networks: z.record(z.string(), z.object({ IPAddress: z.string() })) }),
})

export interface HelperSetting {
  engine: Engine
  labels: Record<string, string>
  /** the names of the lab's networks that it joins, by their keys in the user's project */
  networks: Record<string, string>
  /** adds to the engine's `HostConfig`, or replaces its network */
  hostConfig?: object
  onStopped?(name: string, from: string): Promise<void>
  /** is called if it ends after it was ready */
  onLost(): void
}

export class Helper {
  /** Resolves with whether it serves. */
  private readonly isReady: Promise<boolean>

  /** Resolves when it has its addresses, which is before it serves. @throws EngineError */
  static async start(order: EgressOrder, setting: HelperSetting): Promise<Helper> {
    const { engine, labels, networks, hostConfig } = setting
    const names = Object.values(networks)
    const HostConfig = {
      NetworkMode: names[0],
      CapDrop: ['ALL'],
      ReadonlyRootfs: true,
      LogConfig: { Type: 'none' },
      Sysctls: { 'net.ipv4.ip_unprivileged_port_start': '0' },
      ...hostConfig,
    }
    const body = {
      Image: LAB_IMAGE,
      Entrypoint: ['node'],
      Cmd: ['--input-type=module', '-e', EGRESS_SCRIPT],
      User: NOBODY,
      Labels: { ...KEEP_AWAY, ...labels },
      Healthcheck: { Test: ['NONE'] },
      ...{ OpenStdin: true, StdinOnce: true, AttachStdin: true, AttachStdout: true },
      HostConfig,
    }
    const { Id } = await engine.call('POST', '/containers/create', { body, schema: z.object({ Id: z.string() }) })
    for (const name of names.filter((one) => one !== HostConfig.NetworkMode))
      await engine.call('POST', `/networks/${name}/connect`, { body: { Container: Id } })
    const socket = await engine.attach(Id)
    socket.on('error', () => socket.destroy())
    try {
      await engine.call('POST', `/containers/${Id}/start`, { withinMs: STARTED_WITHIN_MS })
      socket.write(`${JSON.stringify(order)}\n`)
      const { Networks } = (await engine.call('GET', `/containers/${Id}/json`, { schema: inspected })).NetworkSettings
      const addresses = Object.entries(networks).map(([key, name]) => [key, Networks[name]?.IPAddress ?? ''])
      return new Helper(socket, Object.fromEntries(addresses), setting)
    } catch (error) {
      socket.destroy()
      throw error
    }
  }

  private constructor(
    private readonly socket: Socket,
    readonly addresses: Addresses,
    private readonly setting: HelperSetting,
  ) {
    this.isReady = new Promise((resolve) => void this.read(resolve))
  }

  /** @throws FaultlineError if it has ended, or doesn't serve in time */
  async ready(): Promise<void> {
    if (!(await Promise.race([this.isReady, delay(STARTED_WITHIN_MS, false, { ref: false })])))
      throw new FaultlineError('instrument', message.egress.helperEnded)
  }

  end(): void {
    this.socket.destroy()
  }

  private async read(setReady: (isReady: boolean) => void): Promise<void> {
    let wasReady = false
    for await (const line of createInterface({ input: Readable.from(stdoutOf(this.socket)) })) {
      const report = JSON.parse(line) as EgressReport
      if (report.type === 'ready') setReady((wasReady = true))
      else void this.setting.onStopped!(report.name, report.from).then(() => this.socket.write(`${report.number}\n`))
    }
    setReady(false)
    if (wasReady) this.setting.onLost()
  }
}
