// Carries out orders with rhea. test/integration/tap/amqp-drivers.test.ts describes the orders.
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { createInterface } from 'node:readline'

const rhea = createRequire(`${process.argv[2]}/`)('rhea')

let [connection, latest, closed, mode] = []
let inbox = []
let wake = () => undefined

const orders = {
  async connect(port, chosen, password = 'guest') {
    connection?.socket?.destroy()
    const container = rhea.create_container()
    ;[mode, inbox] = [chosen, []]
    closed = new Promise((resolve) => {
      container.on('error', resolve).on('disconnected', () => resolve())
      container.on('connection_error', ({ error }) => resolve(error))
    })
    const login = { username: 'guest', password }
    connection = container.connect({ host: '127.0.0.1', port, ...login, reconnect: false, tcp_no_delay: true })
    await once(connection, 'connection_open')
  },
  async publish(address, body) {
    const sender = connection.open_sender({ target: address, snd_settle_mode: mode === 'plain' ? 1 : 0 })
    await once(sender, 'sendable')
    sender.send({ durable: true, body: rhea.message.data_section(Buffer.from(body)) })
    const outcomes = ['accepted', 'released', 'rejected'].map((name) => once(sender, name).then(() => name))
    return mode === 'plain' ? '' : Promise.race(outcomes)
  },
  async consume(address, how) {
    const receiver = connection.open_receiver({
      source: address,
      autoaccept: false,
      snd_settle_mode: +(how === 'auto'),
    })
    receiver.on('message', (context) => (inbox.push(context), wake()))
    await once(receiver, 'receiver_open')
  },
  async next() {
    if (inbox.length === 0) await new Promise((resolve) => (wake = resolve))
    latest = inbox.shift()
    return `${latest.message.body.content}${latest.message.first_acquirer ? '' : ' again'}`
  },
  settle: (how) => void latest.delivery[how](),
  close: () => (connection.close(), once(connection, 'connection_close').then(() => '')),
}

for await (const line of createInterface(process.stdin)) {
  const [, verb, ...fields] = line.split('\t')
  const result = await Promise.race([orders[verb](...fields), closed.then((why) => `closed ${why?.condition ?? ''}`)])
  process.stdout.write(`ok ${result ?? ''}\n`)
}
