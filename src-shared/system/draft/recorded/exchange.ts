/** Recorded traffic, as a HAR file or a recording proxy has it. */

/** Names and values in their order. A name has any case, and can repeat. */
export type HeaderList = readonly (readonly [name: string, value: string])[]

/** A request with its answer. */
export interface Exchange {
  method: string
  /** the whole URL, as the client has addressed it */
  url: string
  headers: HeaderList
  /** null = it has none, or none that is text */
  body: string | null
  /** null = none came */
  answer: Answer | null
}

export interface Answer {
  status: number
  headers: HeaderList
  /** decompressed and decoded; null = it is not text, or was not recorded */
  body: string | null
}
