/** Descriptions of services, and plans on them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { playgroundPlan } from '@shared/plan/templates/playground'
import type { Description } from '@shared/descriptions/description'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { parseSystem, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { portable } from '../../../src-main/plans/plan-files'
import { disclosureOf } from '../../../src-main/applications/loading/disclosure'
import { commandsOf } from '../../../src-main/applications/nodes/commands'
import { newFolder } from '../../folder'

const textOf = (services: string): string =>
  `system: 1\nname: Shop\nsettings: { webs: 2, wait: 1s }\nrequests: { home: { to: web, http: GET / } }\nservices:\n${services}\n`

function described(services: string, warnings: RegExp[] = []): Description {
  const { description, problems } = parseSystem(textOf(services))
  expect(problems.map(({ message }) => String(message))).toEqual(warnings.map((text) => expect.stringMatching(text)))
  return description!
}

const SHOP = `
  web:
    run: node web.mjs
    replicas: \${webs}
    env: { PAY: "http://\${pay}", DB: "\${db.url}", MAIL: "\${mail}", OLD: "\${old}" }
  pay: { run: node pay.mjs }
  db: { use: postgresql }
  mail: { at: "127.0.0.1:2525" }
  old: { at: "localhost:7000", stop: node stop.mjs, start: node start.mjs }`
const ON_SENTINEL = `
  web: { run: node web.mjs, env: { FOUND_AT: "\${cache.sentinels}" } }
  cache: { use: valkey-sentinel, settings: { downAfter: "\${wait}" } }`

/** Returns the first command of `web`, where each port is the length of its address's name. */
function commandOfWeb(services: string) {
  const description = described(services)
  const [context] = contextsOf({ description, home: '/', settings: { webs: '2', wait: '1s' } }, [], {
    placeOf: (id) => ({ id, dir: '/own', ports: { port: { own: 4000, public: 4000 } } }),
    portOf: (address) => address.length,
    secrets: new Secrets({ KEY: 'hunter22' }),
  })
  return commandsOf(context!, context!.places[0]!.id)[0]!
}

describe('a description', () => {
  it('has a link wherever a service names another one, and knows what each speaks', () => {
    const { services, nodes } = described(SHOP)
    expect(nodes).toEqual(['web1', 'web2', 'pay', 'db', 'mail', 'old'])
    expect(services.map(({ name, speaks, calls }) => `${name} ${speaks} ${calls.map(({ to }) => to).join()}`)).toEqual([
      'web http pay,db,mail,old',
      'pay http ',
      'db postgresql ',
      'mail tcp ',
      'old tcp ',
    ])
  })

  it.each([
    ['a map with numbers', 'run: node web.mjs --port ${port}, env: { A: 010, B: true }'],
    ['a list', 'run: node web.mjs --port ${port}, env: [A=010, B=true]'],
    ['a Procfile', 'run: A=010 B=true node web.mjs --port $PORT'],
  ])('takes variables as in %s', (_, keys) => {
    const { args, env, dir } = commandOfWeb(`  web:\n    ${keys.replace(', env', '\n    env')}`)
    expect({ args, env, dir }).toMatchObject({
      args: ['web.mjs', '--port', '4000'],
      env: { A: '010', B: 'true', PORT: '4000' },
      dir: '/',
    })
  })

  it('gives a caller only addresses of its own links, and the account that its URL names', () => {
    const { env } = commandOfWeb(`
  web: { run: node web.mjs, env: { A: "postgres://shop@\${db}/orders", B: "\${db.multiHostUrl}", C: "\${env.KEY}" } }
  db: { use: postgresql-patroni }`)
    const each = `127.0.0.1:${'web->db1:pg'.length}`
    expect(env).toMatchObject({
      A: `postgres://shop@127.0.0.1:${'web->db'.length}/orders`,
      B: `postgresql://shop:faultline@${each},${each},${each}/orders?target_session_attrs=read-write`,
      C: 'hunter22',
    })
  })

  it.each([
    ['  web: { run: a }\n  order-service: { run: b }', /dashes/, 'order_service'],
    ['  web: { run: a, env: { PORT: ${port} } }', /quote/i, '"${port}"'],
    ['  web: { run: "a ${cahce}" }\n  cache: { use: valkey }', /has no value/, '${cache}'],
    ['  web: { run: "a ${API_KEY}" }', /has no value/, '${env.API_KEY}'],
    ['  web: { run: a }\n  cache: { use: rediss }', /rediss/, 'redis'],
    ['  web: { run: a, environment: { A: 1 } }', /environment/, 'env'],
    ['  web: node web.mjs', /not a service/, '{ run: "node web.mjs" }'],
    ['  web: { at: 8080 }', /host and a port/, '"127.0.0.1:8080"'],
    [
      '  web: { at: "postgres://me:hunter22@db.local:5432/x" }',
      /^at takes a host and a port, without a user or a path$/,
      '"db.local:5432"',
    ],
    ['  web: { at: "localhost:1", stop: a }', /start/, 'start: …'],
    ['  web: { at: "localhost:1", replicas: 2 }', /with at can't have replicas/, null],
    ['  web: { at: "localhost:1", calls: { bd: 3 } }\n  db: { use: valkey }', /not another service/, 'db'],
    ['  web: { at: "localhost:1", calls: { db: 2 } }\n  db: { at: "localhost:2" }', /both have port 2/, null],
    ['  web: { run: PORT=80 a, replicas: 2 }', /port 80/, 'PORT: ${port}'],
    ['  web: { run: a, replicas: 2 }\n  web1: { run: b }', /replica of web/, null],
    ['  web: { run: a }\n  c: { use: valkey-sentinel, settings: { downAfter: soon } }', /soon/, expect.anything()],
    ['  web: { run: a }\n  a: { use: valkey-sentinel }\n  b: { use: nats-jetstream }', /only one service/, null],
  ])('says what to correct in %j', (services, text, suggestion) => {
    const [first] = parseSystem(textOf(services)).problems
    expect(String(first!.message)).toMatch(text)
    if (suggestion === null || typeof suggestion === 'string') expect(first!.suggestion).toBe(suggestion)
  })

  it('shows every command and address before it is trusted, and no secret', () => {
    const description = described(`${SHOP}\n  job: { run: "LD_PRELOAD=x.so node job.mjs \${env.PATH}", cwd: jobs }`, [
      /list of processes/,
    ])
    const items = disclosureOf({ description, home: '/shop', settings: { webs: '2', wait: '1s' } })
      .flatMap((section) => section.items)
      .map(({ name, text, note }) => `${name}: ${text} ${note ?? ''}`.trim())
    expect(items).toEqual(
      expect.arrayContaining([
        'job: LD_PRELOAD=x.so node job.mjs ${env.PATH} runs in /shop/jobs',
        'old stop: node stop.mjs runs in /shop',
        'old start: node start.mjs runs in /shop',
        'db: postgresql a part that ships with Faultline',
        'web PAY: http://${pay}',
        'mail: 127.0.0.1:2525 Faultline connects to this address',
        'home (web): GET /',
      ]),
    )
  })
})

const planText = (entry: string, more = ''): string =>
  `faultline: 1\ntitle: t\ncluster: { system: ./shop.yaml }\n${more}timeline: [{ id: f, at: 0s, for: 1s, ${entry} }]\nexpect: [{ metric: availability, is: ">= 1%" }]\n`

function planOn(services: string, text: string) {
  const description = described(services)
  return parsePlan(text, () => ({ description }))
}

describe('a plan', () => {
  it.each([
    [SHOP, 'fault: latency, latency: 1s, target: web->pay', ['web1-pay upstream', 'web2-pay upstream']],
    [SHOP, 'fault: latency, latency: 1s, target: pay->web1', ['web1-pay downstream']],
    [SHOP, 'fault: latency, latency: 1s, target: web2<->db', ['web2-db upstream', 'web2-db downstream']],
    [SHOP, 'fault: partition, mode: refuse, target: mail', ['web1-mail', 'web2-mail']],
    [SHOP, 'fault: partition, mode: refuse, target: web, path: client', ['client-web1', 'client-web2']],
    [SHOP, 'fault: crash, target: web or db', ['web1', 'web2', 'db']],
    [SHOP, 'fault: crash, target: old', ['old']],
    [SHOP, 'fault: scale, target: pay, to: 3', ['pay2', 'pay3']],
    [ON_SENTINEL, 'fault: crash, target: leader', ['leader']],
    [ON_SENTINEL, 'fault: latency, latency: 1s, target: leader->web', ['web-leader downstream']],
  ])('acts only on what exists (%#)', (services, entry, expected) => {
    const { plan, problems } = planOn(services, planText(entry))
    expect(problems).toEqual([])
    const { calls } = expand(plan!, 1).schedule[0]!
    const places = calls.map(({ path, body }) =>
      [path.split('/')[2] ?? path, (body as { stream?: string } | null)?.stream].join(' ').trim(),
    )
    expect(places).toEqual(expected)
  })

  it.each([
    [SHOP, 'fault: latency, latency: 1s, target: pay->db', /links are web->pay, web->db, web->mail and web->old/],
    [SHOP, 'fault: crash, target: pya', /no service or replica "pya"/],
    [SHOP, 'fault: crash, target: leader', /none of the services has a leader/],
    [SHOP, 'fault: crash, target: mail', /didn't start mail.*stop and start/],
    [SHOP, 'fault: restart, target: any', /didn't start mail/],
    [SHOP, 'fault: power-cut, target: old', /can’t cut its power/],
    [SHOP, 'fault: power-cut, target: mail', /can’t cut its power/],
    [SHOP, 'fault: pause, target: old', /can't pause/],
    [SHOP, 'fault: crash, target: old, disk: empty', /doesn't erase/],
    [SHOP, 'fault: scale, target: db, to: 2', /can't get more replicas/],
    [SHOP, 'fault: partition, mode: refuse, target: pay->web', /direction of the answers/],
    [SHOP, 'fault: latency, latency: 1s, target: pay, path: client', /no request goes to pay/],
    [ON_SENTINEL, 'fault: crash, target: cache', /3 of 3/],
  ])('is refused if a fault can not act (%#)', (services, entry, text) => {
    expect(planOn(services, planText(entry)).problems.map(({ message }) => String(message))).toEqual([
      expect.stringMatching(text),
    ])
  })

  it('may take all services down, and have a short recovery phase, unless it says otherwise', () => {
    const all = 'fault: crash, target: web or pay or db'
    expect(planOn(SHOP, planText(all, 'phases: { recovery: 1s }\n')).plan).not.toBeNull()
    expect(planOn(SHOP, planText(all, 'blastRadius: { nodes: 2 }\n')).plan).toBeNull()
  })

  it('means the same when its description is gone, also in a variant with more replicas', () => {
    const folder = newFolder()
    writeFileSync(join(folder, 'shop.yaml'), textOf(SHOP))
    const variants = 'variants: { many: { cluster.settings.webs: 3 } }\n'
    const text = portable(planText('fault: crash, target: web', variants), folder)
    const [before, after] = [parsePlan(text, systemsFrom(folder)), parsePlan(text, noDescriptions)]
    expect(after.problems).toEqual([])
    const { services, nodes } = before.plan!.cluster
    expect(after.plan).toMatchObject({ cluster: { services, nodes }, workload: before.plan!.workload })
    expect(parsePlan(after.variants[0]!.text, noDescriptions).plan!.cluster.services[0]!.nodes).toEqual([
      'web1',
      'web2',
      'web3',
    ])
    expect(portable(text, folder)).toBe(text)
  })

  it('starts a service after all that it depends on, and a cycle together', () => {
    const cycle = '  web: { run: "a ${b}" }\n  b: { run: "b ${c}" }\n  c: { run: "c ${b} ${d}" }\n  d: { run: d }'
    expect(described(cycle).services.map(({ after }) => after.join())).toEqual(['b,c,d', 'd', 'd', ''])
  })

  it.each([SHOP, ON_SENTINEL, '  web: { run: a }', '  web: { at: "localhost:1" }'])(
    'can be written for a description (%#)',
    (services) => {
      expect(planOn(services, firstPlan(described(services), './shop.yaml', 'First')).problems).toEqual([])
      expect(planOn(services, playgroundPlan({ nodes: 3, system: './shop.yaml' }, noDescriptions)).plan).not.toBeNull()
    },
  )

  it('has no fault on a link that no request has used, and says so', () => {
    const text = firstPlan(described(SHOP), './shop.yaml', 'First', ['web->db'])
    expect(text).toContain('# No request used web->db')
    expect(text).toContain('id: pay-slow')
    expect(text).not.toMatch(/id: db-/)
    expect(planOn(SHOP, text).problems).toEqual([])
  })

  it.each(SHIPPED_SYSTEMS)('can be written for %s', (name) => {
    const systems = systemsFrom('.')
    const { description } = systems(name) as { description: Description }
    expect(parsePlan(firstPlan(description, name, 'First'), systems).problems).toEqual([])
  })
})
