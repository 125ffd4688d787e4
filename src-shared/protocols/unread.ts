/** Says what a link carries that the tap can't read, and what to do about it. Every kind of result uses these sentences. */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { UNREAD_PROTOCOLS, type UnreadProtocol } from '../vocabulary/protocols'
import type { ProtocolName } from './protocols'

const say = message.unreadLinks

/** `other`: a protocol for which the tap has no reader */
export type UnreadReason = 'tls' | 'other'

/** With `tls`, the protocol inside it. Otherwise the one for which the tap has no reader. */
export type UnreadName = ProtocolName | UnreadProtocol

/** The fields of a link in a result. Both are absent if all of the caller's data was read. */
export interface UnreadFields {
  /** why the lab could not read its data, or a part of it if the link has calls */
  unread?: UnreadReason
  /** present if the lab has recognized that data */
  unread_protocol?: UnreadName
}

export interface UnreadLink extends UnreadFields {
  /** such as `web->db` */
  link: string
  /** the link also has calls that were read */
  isPart?: boolean
}

/** Returns the fields for the readings of one link. A recognized protocol takes precedence. */
export function unreadFieldsOf(
  readings: readonly { unread?: UnreadReason; unreadProtocol?: UnreadName }[],
): UnreadFields {
  const { unread, unreadProtocol } =
    readings.find((one) => one.unreadProtocol) ?? readings.find((one) => one.unread) ?? {}
  return { ...(unread && { unread }), ...(unreadProtocol && { unread_protocol: unreadProtocol }) }
}

/** Returns what these links carry, and the steps that help. Links with the same cause share a sentence. */
export function unreadSentences(links: readonly UnreadLink[]): Message[] {
  const unread = links.filter((one) => one.unread)
  const causes = Map.groupBy(unread, (one) => `${one.unread} ${one.unread_protocol} ${one.isPart === true}`)
  const explained = [...causes.values()].map((same) => {
    const { unread: reason, unread_protocol: name = null, isPart = false } = same[0]!
    const titles = same.map(({ link }) => link.replace('->', '→'))
    if (reason === 'tls') return { what: say.tls(titles, isPart), step: say.turnTlsOff(name) }
    const what = say.other(titles, isPart, UNREAD_PROTOCOLS.find((one) => one === name) ?? null)
    return { what, step: name === 'compressed-mysql' ? say.turnCompressionOff : null }
  })
  const lasting = explained.flatMap(({ what, step }) => (step ? [] : what))
  return [
    ...explained.flatMap(({ what, step }) => (step ? [what, step] : [])),
    ...(lasting.length > 0 ? [...lasting, say.instead] : []),
  ]
}
