/** Recorded traffic, as a HAR file or a recording proxy has it. */

/** Names and values in their order. A name has any case, and can repeat. */
export type HeaderList = readonly (readonly [name: string, value: string])[]

/** A request with its answer. */
export interface RecordedExchange {
  method: string
  /** the whole URL, as the client has addressed it */
  url: string
  headers: HeaderList
  /** null = it has none, or none that is text */
  body: string | null
  /** null = none came */
  answer: RecordedAnswer | null
}

export interface RecordedAnswer {
  status: number
  headers: HeaderList
  /** decompressed and decoded; null = it is not text, or was not recorded */
  body: string | null
}

/** An exchange that has succeeded. */
export interface Answered extends Omit<RecordedExchange, 'url'> {
  url: URL
  answer: RecordedAnswer
}

type WithHeaders = Pick<RecordedAnswer, 'headers'>

/** @param name in lower case */
export const headersOf = ({ headers }: WithHeaders, name: string): string[] =>
  headers.flatMap(([other, value]) => (other.toLowerCase() === name ? value : []))

export const headerOf = (message: WithHeaders, name: string): string | undefined => headersOf(message, name)[0]

/** Returns the content type without its parameters. */
export const typeOf = (message: WithHeaders): string =>
  (headerOf(message, 'content-type') ?? '').split(';')[0]!.trim().toLowerCase()

export const isPage = (answer: RecordedAnswer): boolean => typeOf(answer).includes('html')

export const locationOf = (answer: RecordedAnswer): string | undefined => headerOf(answer, 'location')
