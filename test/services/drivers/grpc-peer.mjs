// A gRPC server and client with grpc-js. test/integration/tap/grpc.test.ts describes the orders and the messages.
import { createInterface } from 'node:readline'
import { library } from '../timeouts/library.mjs'

const grpc = library('@grpc/grpc-js')
const same = (bytes) => bytes
const pathOf = (method) => `/shop.v1.Shop/${method}`

function reply(message) {
  const [verb, number] = message.toString('latin1', 0, 20).split('=')
  if (verb === 'fail') return [{ code: Number(number), details: 'failed' }]
  return [null, verb === 'get' ? Buffer.alloc(Number(number)) : message]
}

function chat(stream) {
  stream.on('end', () => stream.end())
  stream.on('data', (message) => {
    const [error, answer] = reply(message)
    if (error) stream.emit('error', error)
    else stream.write(answer)
  })
}

function serve() {
  const server = new grpc.Server()
  for (const method of ['Pay', 'Look'])
    server.register(pathOf(method), ({ request }, settle) => settle(...reply(request)), same, same, 'unary')
  server.register(pathOf('Chat'), chat, same, same, 'bidi')
  return new Promise((resolve) =>
    server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (_error, port) => resolve(port)),
  )
}

function call(text) {
  const [method, deadlineMs, ...words] = text.split(' ')
  const messages = words.map((word) =>
    word.startsWith('put=') ? Buffer.alloc(+word.slice(4), 'x') : Buffer.from(word),
  )
  const options = { deadline: Date.now() + Number(deadlineMs) }
  return new Promise((resolve) => {
    const settle = (error, bytes) => resolve(error ? error.code : `0:${bytes}`)
    if (method !== 'Chat')
      return client.makeUnaryRequest(pathOf(method), same, same, messages[0], options, (error, answer) =>
        settle(error, answer?.length),
      )
    const stream = client.makeBidiStreamRequest(pathOf(method), same, same, options)
    for (const message of messages) stream.write(message)
    stream.end()
    stream.reduce((sum, { length }) => sum + length, 0).then((bytes) => settle(null, bytes), settle)
  })
}

let client
for await (const line of createInterface(process.stdin)) {
  const [, verb, ...fields] = line.split('\t')
  let text = ''
  if (verb === 'serve') text = await serve()
  else if (verb === 'connect') {
    client?.close()
    const options = { 'grpc.service_config': fields[1], 'grpc.enable_http_proxy': 0 }
    client = new grpc.Client(`127.0.0.1:${fields[0]}`, grpc.credentials.createInsecure(), options)
  } else text = (await Promise.all(fields.map(call))).join(' ')
  process.stdout.write(`ok ${text}\n`)
}
process.exit()
