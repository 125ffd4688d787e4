/** What the readers of other tools' files find, before it is joined and written as a description. */
import type { Message } from '../languages/text'
import type { KnownPart } from '../descriptions/known-parts'
import type { Variables } from '../descriptions/compose/interpolation'

/** No reader takes a larger file. */
export const SOURCE_BYTES_MAX = 128 * 1024 * 1024

/** Reads one kind of file. */
export interface DraftReader {
  /** Tells at a glance whether a text may be of its kind. It also gets texts beyond `charsMax`. */
  recognizes(text: string): boolean
  charsMax: number
  /**
   * Returns null if the file is of another kind after all.
   * @param all the files of the draft
   * @throws FaultlineError `usage` for a file of its kind that can't be read
   */
  read(source: DraftSource, parts: readonly KnownPart[], all: readonly DraftSource[]): DraftContent | null
}

export interface DraftContent {
  services: DraftService[]
  requests: DraftRequest[]
  /** whole sentences about what the file has and the draft lacks */
  leftOut: Message[]
}

export type FoundRequests = Omit<DraftContent, 'services'>

/** A file to draft from. */
export interface DraftSource {
  name: string
  text: string
  /** its folder, as seen from the folder of the description */
  folder: string
  /** Reads a file by its path from that folder; null if that is not possible. */
  read(path: string): string | null
  /** Returns the names in a folder, by its path from that folder; null if it is none. */
  list?(path: string): string[] | null
  /** absolute; absent = the text is not that of a file */
  path?: string
  compose?: InstalledCompose
  /** of a compose file: those that are merged into it */
  further?: DraftSource[]
}

/** Docker Compose on this computer. */
export interface InstalledCompose {
  /** COMPOSE_PROFILES of the user's shell */
  profiles: string | undefined
  isInstalled(): boolean
  /**
   * Returns what `config --format json` prints; null = it has not resolved the project.
   * @param variables all that it gets of an environment
   */
  config(files: readonly string[], variables: Variables): string | null
}

/** More services than a description can have, so that the user can choose among those of a large project. */
export const DRAFTED_MAX = 200

export interface DraftService {
  /** as in its file */
  name: string
  /** the image of its container; null = it is a process */
  image: string | null
  /** the host names by which containers reach it */
  hosts: string[]
  /** whether `localhost` means its container, and not this computer */
  isIsolated: boolean
  /** the ports that its file declares */
  ports: number[]
  /** whether one of them is declared for the service itself, and not only for an image that others may share */
  hasOwnPort: boolean
  /** the one that links lead to, once its command or a caller has named it */
  port: number | null
  /** by each port at which this computer reaches it: its own */
  published: Map<number, number>
  /** how it runs; `run: null` and `at: null` = that isn't known. Until it is linked, `run` is a line of a shell */
  is: { run: string | null } | { use: string } | { at: string | null }
  isStep: boolean
  env: Record<string, string>
  /** further keys of the service, such as `ready` */
  more: Record<string, string | number | boolean | string[]>
  dependsOn: string[]
  /** by the service that it calls: the port of a link that needs a fixed one */
  calls: Record<string, number>
  /** what the draft couldn't know */
  doubts: Message[]
  /** of a container: what holds instead if the user names its command */
  outside: Pick<DraftService, 'env' | 'more' | 'doubts'> | null
}

/** Where an answer has a value, as a description writes it: `order.id`, `{ header: 'Location' }`. */
export type KeptAs = string | Record<string, string>

export interface DraftRequest {
  method: string
  /** scheme, host and port of its URL; null = the file names no server that may get the load */
  origin: URL | null
  path: string
  headers: Record<string, string>
  basicAuth: string | null
  /** `json` is a text of JSON, so that numbers keep their digits */
  body: { json: string } | { form: Record<string, string | string[]> } | { body: string } | null
  isInsecure: boolean
  doubts: Message[]
  /** any text, from which a valid name is made; absent = it is named by method and path */
  name?: string
  /** the good statuses, such as `201` or `3xx`; absent = 2xx */
  ok?: (number | string)[]
  /** by the name of the placeholder */
  keep?: Record<string, KeptAs>
  forget?: string[]
  /** the path to which a good answer leads */
  redirect?: string | undefined
  /** another request of the draft, which has to succeed first */
  after?: DraftRequest
  isSetup?: boolean
  /** whether it changes nothing, although its method says otherwise */
  isRead?: boolean
  /** whether its recorded answer has named something new */
  creates?: boolean
  /** what its file calls it, such as "Delete all users" */
  titles?: string[]
  /** why it stays out of the mix; absent = it is sent */
  withheld?: Message
}

export const draftService = (name: string, known: Pick<DraftService, 'is'> & Partial<DraftService>): DraftService => ({
  name,
  image: null,
  hosts: [],
  isIsolated: false,
  ports: [],
  hasOwnPort: false,
  port: null,
  published: new Map(),
  isStep: false,
  env: {},
  more: {},
  dependsOn: [],
  calls: {},
  doubts: [],
  outside: null,
  ...known,
})
