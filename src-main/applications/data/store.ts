/** One database server of the lab: its snapshots, its commits and its answers, or the reason why there are none. */
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { StoreSnapshot } from '@shared/call-by-call/data/snapshot'
import type { QueryAnswer } from '../../cluster/data'
import { withoutSecrets } from '../../lab/processes/logs'
import { KeptSession, type Server } from './kept-session'
import { type Commits, type Feed, type StoreSession, Unreadable, type ValueOf } from './reader'

const say = message.stores.store

export interface DataStore {
  /** Resolves with null if the service has no data of its own. */
  snapshot(): Promise<StoreSnapshot | null>
  /** Returns what it has committed since the previous call; absent or null = compare its snapshots. */
  commits?(): Promise<Commits | null>
  query(statement: string, valueOf: ValueOf): Promise<QueryAnswer>
  close(): void
}

export const unreadStore = (why: Text): DataStore => ({
  snapshot: async () => ({ kind: 'unread', why }),
  query: async () => ({ kind: 'unknown', why }),
  close: () => undefined,
})

export class ServerStore implements DataStore {
  private readonly session: KeptSession<StoreSession>
  private readonly feed: KeptSession<Feed | null>
  private canFollow = true
  /** the feed of the previous reading; null = that has failed, undefined = there was none */
  private lastFeed: Feed | null | undefined

  constructor(server: Server) {
    const { reader } = server
    this.session = new KeptSession(server, (...to) => reader.connect(...to))
    this.feed = new KeptSession(server, async (...to) => (await reader.follow?.(...to)) ?? null)
  }

  snapshot(): Promise<StoreSnapshot> {
    return this.session
      .use((session) => session.tables())
      .then(
        (tables) => ({ kind: 'read', tables, atMs: performance.now() }),
        (error) => ({ kind: 'unread', why: whyOf(error) }),
      )
  }

  async commits(): Promise<Commits | null> {
    if (!this.canFollow) return null
    try {
      return await this.feed.use((feed) => this.readFrom(feed))
    } catch (error) {
      this.lastFeed = null
      return { writes: [], tables: [], unseen: [allUnseen(whyOf(error))] }
    }
  }

  query(statement: string, valueOf: ValueOf): Promise<QueryAnswer> {
    return this.session
      .use((session) => session.query(statement, valueOf))
      .then(
        (table) => ({ kind: 'rows', ...table }),
        (error) => ({ kind: 'unknown', why: whyOf(error) }),
      )
  }

  close(): void {
    this.session.close()
    this.feed.close()
  }

  /** A new feed lacks what was committed since the previous reading. */
  private async readFrom(feed: Feed | null): Promise<Commits | null> {
    if (feed === null) {
      this.canFollow = false
      this.feed.close()
      return null
    }
    const commits = await feed.next()
    const { lastFeed } = this
    this.lastFeed = feed
    if (lastFeed === undefined) return { ...commits, writes: [], tables: [] }
    return lastFeed === feed ? commits : { ...commits, unseen: [allUnseen(say.gap), ...commits.unseen] }
  }
}

const allUnseen = (why: Text): Commits['unseen'][number] => ({ table: null, extent: 'all', why })

const whyOf = (error: unknown): Message =>
  error instanceof Unreadable ? error.text : say.failed(withoutSecrets(messageOf(error)))
