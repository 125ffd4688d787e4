/**
 * grpc-js. `node grpc.mjs callee` answers each call, and `middle` first calls `store`, in the way that the method names.
 * `node grpc.mjs clients` serves `GET /NAME` with one call of the client NAME, to the address in the variable of that name.
 */
import { library } from './library.mjs'
import { serve } from './serve.mjs'

const grpc = library('@grpc/grpc-js')
const ITEM = Buffer.from('an item, long enough to arrive in many parts')
const same = (bytes) => bytes
const within = (ms) => ({ deadline: Date.now() + Number(ms) })

const retryPolicy = {
  maxAttempts: 3,
  initialBackoff: '0.1s',
  maxBackoff: '1s',
  backoffMultiplier: 2,
  retryableStatusCodes: ['UNAVAILABLE', 'RESOURCE_EXHAUSTED'],
}
const RETRYING = JSON.stringify({ loadBalancingConfig: [], methodConfig: [{ name: [{}], retryPolicy }] })

const ROLES = {
  callee: () =>
    listen(['Get', 'Pass', 'Shorten', 'Drop', 'Extend', 'Cancel'].map((method) => [method, async () => undefined])),

  middle() {
    const call = connect('store')
    listen(
      Object.entries({
        Pass: (parent) => call('Pass', { parent }),
        Shorten: (parent) => call('Shorten', { parent, ...within(500) }),
        Drop: () => call('Drop'),
        Extend: () => call('Extend', within(2000)),
        Cancel: (parent) => call('Cancel', { parent, propagate_flags: grpc.propagate.CANCELLATION }),
      }),
    )
  },

  clients() {
    const get = (name, options, callOptions) => {
      const call = process.env[name] && connect(name, options)
      return () => call('Get', callOptions?.())
    }
    const through = (name) => {
      const call = process.env[name] && connect(name)
      return (left, method) => call(method, within(1200), left)
    }
    serve({
      plain: get('plain'),
      retrying: get('retrying', { 'grpc.service_config': RETRYING }, () => within(process.env.DEADLINE_MS)),
      waiting: get('waiting', {}, () => ({ ...within(1200), waitForReady: true })),
      pinging: get('pinging', { 'grpc.keepalive_time_ms': 1000, 'grpc.keepalive_timeout_ms': 500 }),
      ...Object.fromEntries(['passing', 'dropping', 'go_middle', 'python_middle'].map((name) => [name, through(name)])),
    })
  },
}

ROLES[process.argv[2]]()

function connect(name, options) {
  const client = new grpc.Client(process.env[name], grpc.credentials.createInsecure(), {
    'grpc.enable_http_proxy': 0,
    ...options,
  })
  return (method, { waitForReady, ...callOptions } = {}, left = undefined) =>
    new Promise((resolve, reject) => {
      const done = (error) => (error ? reject(error) : resolve())
      // grpc-js ignores `waitForReady` in a service config.
      const metadata = new grpc.Metadata({ waitForReady })
      const call = client.makeUnaryRequest(`/shop.Items/${method}`, same, same, ITEM, metadata, callOptions, done)
      left?.addEventListener('abort', () => call.cancel())
    })
}

function listen(methods) {
  const server = new grpc.Server()
  for (const [method, work] of methods) {
    const handle = async (call, answer) => {
      const hasWorked = await work(call).then(
        () => true,
        () => false,
      )
      answer(hasWorked ? null : { code: grpc.status.INTERNAL }, ITEM)
    }
    server.register(`/shop.Items/${method}`, handle, same, same, 'unary')
  }
  server.bindAsync(`127.0.0.1:${process.env.PORT}`, grpc.ServerCredentials.createInsecure(), () => undefined)
}
