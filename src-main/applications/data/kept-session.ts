/** Keeps a session with the node of a server that has the data, bounds the time of each use, and connects again. */
import { message } from '@shared/languages/message'
import { type StoreLogin, type Reader, STATEMENT_WITHIN_MS, Unreadable } from './reader'

const say = message.stores.store

const WITHIN_MS = STATEMENT_WITHIN_MS + 3_000

export interface Server {
  reader: Reader
  /** Returns its port on 127.0.0.1, which changes with the primary. @throws Unreadable */
  port(): number
  /** Returns the accounts to try, in order. They stay in memory. */
  logins(): Promise<StoreLogin[]>
}

export class KeptSession<S> {
  private open: { port: number; session: Promise<S>; end: AbortController } | null = null
  private last: Promise<unknown> = Promise.resolve()
  private isClosed = false

  constructor(
    private readonly server: Server,
    private readonly connect: (port: number, login: StoreLogin, signal: AbortSignal) => Promise<S>,
  ) {}

  close(): void {
    this.isClosed = true
    this.disconnect()
  }

  /** A session may have died with an earlier process of the server, so its failure is tried again on a new one. */
  use<T>(work: (session: S) => Promise<T>): Promise<T> {
    const result = this.last.then(async () => {
      const isOld = this.open !== null
      return this.once(work).catch((error) => {
        if (isOld && !(error instanceof Unreadable)) return this.once(work)
        throw error
      })
    })
    this.last = result.catch(() => undefined)
    return result
  }

  private async once<T>(work: (session: S) => Promise<T>): Promise<T> {
    if (this.isClosed) throw new Unreadable(say.closed)
    let timer: NodeJS.Timeout | undefined
    try {
      const port = this.server.port()
      if (this.open?.port !== port) {
        this.disconnect()
        const end = new AbortController()
        this.open = { port, end, session: this.logIn(port, end.signal) }
      }
      const late = new Promise<never>((_, reject) => {
        timer = setTimeout(() => reject(new Unreadable(say.late(WITHIN_MS))), WITHIN_MS)
      })
      return await Promise.race([this.open.session.then(work), late])
    } catch (error) {
      this.disconnect()
      throw error
    } finally {
      clearTimeout(timer)
    }
  }

  private async logIn(port: number, signal: AbortSignal): Promise<S> {
    const { reader, logins } = this.server
    for (const login of await logins()) {
      const end = new AbortController()
      signal.addEventListener('abort', () => end.abort())
      signal.throwIfAborted()
      try {
        return await this.connect(port, login, end.signal)
      } catch (error) {
        if (!reader.isRefusal(error)) throw error
        end.abort()
      }
    }
    throw new Unreadable(say.refusedLogin)
  }

  private disconnect(): void {
    this.open?.end.abort()
    this.open = null
  }
}
