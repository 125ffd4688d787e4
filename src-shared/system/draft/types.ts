/** What the readers of other tools' files find, before it is joined and written as a description. */
import type { Message } from '../../languages/text'

/** A file to draft from. */
export interface DraftSource {
  name: string
  text: string
  /** its folder, as seen from the folder of the description */
  folder: string
  /** Reads a file by its path from that folder; null if that is not possible. */
  read(path: string): string | null
}

export interface DraftService {
  /** as in its file */
  name: string
  /** the host names by which others reach it; empty if they use a port of this computer */
  hosts: string[]
  /** the ports on which it listens, and those at which this computer reaches it */
  ports: number[]
  published: number[]
  /** how it runs; `run: null` and `at: null` = that isn't known */
  is: { run: string | null } | { use: string } | { at: string | null }
  env: Record<string, string>
  /** further keys of the service, such as `ready` */
  more: Record<string, string | number>
  dependsOn: string[]
  /** for a service that already runs: the fixed port of its link to each service that it calls */
  calls: Record<string, number>
  /** what the draft couldn't know */
  doubts: Message[]
}

export interface DraftRequest {
  method: string
  /** scheme, host and port of its URL */
  origin: URL
  path: string
  headers: Record<string, string>
  basicAuth: string | null
  /** `json` is a text of JSON, so that numbers keep their digits */
  body: { json: string } | { form: Record<string, string> } | { body: string } | null
  isInsecure: boolean
  doubts: Message[]
}

export const draftService = (name: string, known: Pick<DraftService, 'is'> & Partial<DraftService>): DraftService => ({
  name,
  hosts: [],
  ports: [],
  published: [],
  env: {},
  more: {},
  dependsOn: [],
  calls: {},
  doubts: [],
  ...known,
})
