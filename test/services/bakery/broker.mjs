/** The connection to RabbitMQ that both services of the bakery use. */
import { setTimeout as sleep } from 'node:timers/promises'
import amqp from 'amqplib'

const ignore = () => undefined

/**
 * Resolves when `use` has set up the first connection, and calls it again for each later one.
 *
 * @param reconnects false = it stays without a connection after the first one has ended
 */
export async function stayConnected(use, reconnects = true) {
  for (; ; await sleep(20))
    try {
      const connection = await amqp.connect(process.env.BROKER_URL, { noDelay: true })
      connection.on('error', ignore)
      await use(connection)
      return void connection.on('close', () => reconnects && stayConnected(use))
    } catch {
      // The broker is away.
    }
}
