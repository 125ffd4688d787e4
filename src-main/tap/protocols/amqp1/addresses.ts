/** Reads the addresses of RabbitMQ, so that a queue has the same name in all versions of AMQP. */
import { unescape } from 'node:querystring'

export interface Destination {
  /** empty = `key` is a queue, or an address of another broker */
  exchange: string
  key: string
}

const QUEUE = /^\/(?:queues?|amq\/queue)\/(.*)/s
const EXCHANGE = /^\/exchanges?\/([^/]*)\/?(.*)/s
const TOPIC = /^\/topic\/(.*)/s

export function destinationOf(address = ''): Destination {
  const [, exchange, key] = EXCHANGE.exec(address) ?? []
  if (exchange !== undefined) return { exchange: unescape(exchange), key: unescape(key!) }
  const topic = TOPIC.exec(address)?.[1]
  return { exchange: topic ? 'amq.topic' : '', key: unescape(topic ?? QUEUE.exec(address)?.[1] ?? address) }
}

/** Messages to and from these nodes declare queues or carry tokens. */
export const isManagement = (address = ''): boolean => /^\/management$|\$(?:management|cbs)$/.test(address)
