/** The calls to the engine that concern one container. Each ends when the engine has failed or the lab is closed. */
import { closeSync, openSync, writeSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { framesOf, jsonLinesOf } from '../../lab/containers/streams'
import type { Usage } from '../nodes/roles'
import type { EngineWatch } from './engine-watch'

/** Docker Desktop can take long to start many containers at once. */
const COMMAND_WITHIN_MS = 50_000
const EXIT_CODE_EVERY_MS = 20
const OUTPUT_CHARS_MAX = 4_096

/** ms since 1970 on the engine's clock */
const time = z.string().transform(Date.parse)

/** 0 = the default */
const setting = z.number().default(0)

const inspection = z.object({
  Image: z.string(),
  State: z.object({
    Status: z.string(),
    /** on the engine's computer; 0 = it doesn't run */
    Pid: z.number().default(0),
    Paused: z.boolean(),
    Running: z.boolean(),
    OOMKilled: z.boolean().default(false),
    ExitCode: z.number(),
    StartedAt: time,
    FinishedAt: time,
  }),
  Config: z.object({
    Tty: z.boolean().default(false),
    /** the image completes the next three fields, which may contain secrets */
    Env: z.array(z.string()).nullish(),
    Entrypoint: z.union([z.array(z.string()), z.string()]).nullish(),
    Cmd: z.array(z.string()).nullish(),
    Shell: z.array(z.string()).nullish(),
    /** with what the image says; times are in ns */
    Healthcheck: z
      .object({
        Test: z.array(z.string()).nullish(),
        Timeout: setting,
        Interval: setting,
        Retries: setting,
        StartPeriod: setting,
      })
      .nullish(),
  }),
})

export type Inspection = z.infer<typeof inspection>

const statistics = z.object({
  cpu_stats: z.object({ cpu_usage: z.object({ total_usage: z.number().positive() }) }),
  memory_stats: z.object({ usage: z.number().positive(), stats: z.record(z.string(), z.number()).nullish() }),
})

export class Container {
  /** @param id changes when the container is replaced, between two of its starts */
  constructor(
    readonly watch: EngineWatch,
    public id: string,
  ) {}

  private get path(): string {
    return `/containers/${this.id}`
  }

  inspect(): Promise<Inspection> {
    const { engine, signal } = this.watch
    return engine.call('GET', `${this.path}/json`, { schema: inspection, signal })
  }

  /** Returns the command that an image has for containers without their own. */
  async commandOfImage(image: string): Promise<string[]> {
    const { engine, signal } = this.watch
    const schema = z.object({ Config: inspection.shape.Config.pick({ Cmd: true }) })
    return (await engine.call('GET', `/images/${image}/json`, { schema, signal })).Config.Cmd ?? []
  }

  command(action: 'start' | 'kill' | 'pause' | 'unpause', query: { signal?: string } = {}): Promise<void> {
    const { engine, signal } = this.watch
    return engine.call('POST', `${this.path}/${action}`, { query, withinMs: COMMAND_WITHIN_MS, signal })
  }

  /** Resolves when it doesn't run any more. Podman sends even the head of its answer only then. */
  async untilExited(): Promise<void> {
    const { engine, signal } = this.watch
    await text(await engine.stream('POST', `${this.path}/wait`, { withinMs: 2 ** 31 - 1, signal }))
  }

  /**
   * Appends what the container prints after its next start to a file. Unlike the engine's logs, an attachment misses and
   * repeats no line, and works with every logging driver.
   *
   * @returns `copied` resolves after the last line
   */
  async copyOutput(file: string, isTty: boolean): Promise<{ copied: Promise<void>; end(): void }> {
    const { engine, signal } = this.watch
    const query = { stream: true, stdout: true, stderr: true }
    const output = await engine.stream('POST', `${this.path}/attach`, { query, signal })
    const log = openSync(file, 'a')
    const copy = async (): Promise<void> => {
      if (isTty) for await (const data of output) writeSync(log, data)
      else for await (const { data } of framesOf(output)) writeSync(log, data)
    }
    // `untilExited` notices a broken connection.
    const copied = copy().catch(() => undefined)
    return { copied: copied.finally(() => closeSync(log)), end: () => output.destroy() }
  }

  /** Yields what it uses, about once a second. An engine without control groups reports zeros, which are left out. */
  async *usage(signal: AbortSignal): AsyncGenerator<Usage> {
    const stream = await this.watch.engine.stream('GET', `${this.path}/stats`, { signal })
    for await (const { cpu_stats: cpu, memory_stats: memory } of jsonLinesOf(stream, statistics)) {
      // As in `docker stats`, files that the kernel merely caches don't count.
      const cachedBytes = memory.stats?.['total_inactive_file'] ?? memory.stats?.['inactive_file'] ?? 0
      const rssBytes = cachedBytes < memory.usage ? memory.usage - cachedBytes : memory.usage
      yield { cpuMs: cpu.cpu_usage.total_usage / 1e6, rssBytes }
    }
  }

  /**
   * Runs a command in the container. Resolves with its exit code and the end of its output; null = it is late.
   * @param settings further fields of the engine's `exec`, such as `User`
   */
  async run(
    command: readonly string[],
    withinMs: number,
    settings: object = {},
  ): Promise<{ code: number; output: string } | null> {
    const { engine } = this.watch
    const late = AbortSignal.timeout(withinMs)
    const signal = AbortSignal.any([this.watch.signal, late])
    try {
      const body = { ...settings, Cmd: command, AttachStdout: true, AttachStderr: true }
      const created = z.object({ Id: z.string() })
      const { Id } = await engine.call('POST', `${this.path}/exec`, { body, schema: created, signal })
      const stream = await engine.stream('POST', `/exec/${Id}/start`, { body: { Detach: false }, withinMs, signal })
      let output = ''
      for await (const { data } of framesOf(stream)) output = (output + data.toString()).slice(-OUTPUT_CHARS_MAX)
      const schema = z.object({ Running: z.boolean(), ExitCode: z.number().nullable() })
      for (; ; await delay(EXIT_CODE_EVERY_MS)) {
        const { Running, ExitCode } = await engine.call('GET', `/exec/${Id}/json`, { schema, signal })
        if (!Running && ExitCode !== null) return { code: ExitCode, output }
      }
    } catch (error) {
      if (late.aborted) return null
      throw error
    }
  }
}
