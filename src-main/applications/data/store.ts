/** One database server of the lab: keeps a session with the node that has the data, and bounds the time of each use. */
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { StoreSnapshot } from '@shared/call-by-call/data/snapshot'
import type { QueryAnswer } from '../../cluster/data'
import { withoutSecrets } from '../../lab/processes/logs'
import {
  type StoreLogin,
  type Reader,
  type StoreSession,
  STATEMENT_WITHIN_MS,
  Unreadable,
  type ValueOf,
} from './reader'

const say = message.stores.store

const WITHIN_MS = STATEMENT_WITHIN_MS + 3_000

export interface DataStore {
  /** Resolves with null if the service has no data of its own. */
  snapshot(): Promise<StoreSnapshot | null>
  query(statement: string, valueOf: ValueOf): Promise<QueryAnswer>
  close(): void
}

export interface Server {
  reader: Reader
  /** Returns its port on 127.0.0.1, which changes with the primary. @throws Unreadable */
  port(): number
  /** Returns the accounts to try, in order. They stay in memory. */
  logins(): Promise<StoreLogin[]>
}

export const unreadStore = (why: Text): DataStore => ({
  snapshot: async () => ({ kind: 'unread', why }),
  query: async () => ({ kind: 'unknown', why }),
  close: () => undefined,
})

export class ServerStore implements DataStore {
  private open: { port: number; session: Promise<StoreSession>; end: AbortController } | null = null
  private last: Promise<unknown> = Promise.resolve()
  private isClosed = false

  constructor(private readonly server: Server) {}

  snapshot(): Promise<StoreSnapshot> {
    return this.use((session) => session.tables()).then(
      (tables) => ({ kind: 'read', tables, atMs: performance.now() }),
      (error) => ({ kind: 'unread', why: whyOf(error) }),
    )
  }

  query(statement: string, valueOf: ValueOf): Promise<QueryAnswer> {
    return this.use((session) => session.query(statement, valueOf)).then(
      (table) => ({ kind: 'rows', ...table }),
      (error) => ({ kind: 'unknown', why: whyOf(error) }),
    )
  }

  close(): void {
    this.isClosed = true
    this.disconnect()
  }

  /** A session may have died with an earlier process of the server, so its failure is tried again on a new one. */
  private use<T>(work: (session: StoreSession) => Promise<T>): Promise<T> {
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

  private async once<T>(work: (session: StoreSession) => Promise<T>): Promise<T> {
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

  private async logIn(port: number, signal: AbortSignal): Promise<StoreSession> {
    const { reader, logins } = this.server
    for (const login of await logins()) {
      const end = new AbortController()
      signal.addEventListener('abort', () => end.abort())
      signal.throwIfAborted()
      try {
        return await reader.connect(port, login, end.signal)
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

const whyOf = (error: unknown): Message =>
  error instanceof Unreadable ? error.text : say.failed(withoutSecrets(messageOf(error)))
