/** Descriptions with workers, which listen on no port, and with steps, which run once. */
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { type Description, namedRequestsOf, servicesOf } from '@shared/descriptions/description'
import { variablesOf, withEnv } from '@shared/plan/sections/env'
import { contextOf, contextsOf } from '@shared/descriptions/texts/contexts'
import { batteryOf } from '../../../src-main/checkup/battery'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { fixedLinksOf } from '../../../src-main/applications/links/held-links'
import { disclosureOf } from '../../../src-main/applications/loading/disclosure'
import { readinessOf } from '../../../src-main/applications/nodes/ready'
import { newKubernetesTarget } from '../../../src-main/export/target'
import { NewLines } from '../../../src-main/lab/janitor/new-lines'
import { newFolder } from '../../folder'

const textOf = (services: string, home = '{ to: web, http: GET / }'): string =>
  `system: 1\nname: Shop\nrequests: { home: ${home} }\nservices:${services}\n`

const problemsOf = (services: string, home?: string): string[] =>
  parseSystem(textOf(services, home)).problems.map(
    ({ path, message, suggestion }) => `${path}: ${String(message)}${suggestion ? ` → ${suggestion}` : ''}`,
  )

function described(services: string, home?: string): Description {
  expect(problemsOf(services, home)).toEqual([])
  return parseSystem(textOf(services, home)).description!
}

const WEB = '\n  web: { run: "web ${queue}" }\n  queue: { use: valkey }'
const kindOf = (jobs: string): string => described(`${WEB}\n  jobs: ${jobs}`).services.at(-1)!.kind

describe('a worker', () => {
  it('is a service with port: none, also if its variables have a PORT', () => {
    const { services } = described(`${WEB}\n  jobs: { run: work, port: none, replicas: 2, env: { PORT: 8000 } }`)
    expect(services.at(-1)).toMatchObject({ kind: 'worker', port: null, replicas: 2 })
  })

  it('has to say so, even if nothing calls it', () => {
    expect(kindOf('{ run: "work ${queue.port}" }')).toBe('server')
  })

  it.each([
    ['calls what the server calls', `${WEB}\n  jobs: { run: "work \${queue}", port: none }`],
    ['calls the server', `${WEB}\n  jobs: { run: "work \${web}", port: none }`],
    ['alone calls a server', '\n  jobs: { run: "a ${mail}", port: none }\n  mail: { run: a }\n  web: { run: a }'],
    ['calls a server with a dependency', `${WEB}\n  jobs: { run: "a \${b}", port: none }\n  b: { run: "a \${queue}" }`],
    [
      'calls the server, beside an unused part',
      `${WEB}\n  jobs: { run: "a \${web}", port: none }\n  b: { use: valkey }`,
    ],
    ['alone has a dependency', '\n  jobs: { run: "work ${db}", port: none }\n  db: { use: valkey }\n  web: { run: a }'],
  ])('is not the default target of requests if it %s', (_, services) => {
    expect(namedRequestsOf(described(services, 'GET /'))[0]!.to).toBe('web')
  })

  it.each([
    ['web: { run: "a ${jobs.url}" }', /^services.web: jobs is a worker \(port: none\), so it has no address/],
    ['web: { run: a, calls: { jobs: 81 } }', /^services.web: jobs is a worker/],
    ['web: { run: a }\n  b: { run: a, port: none, ready: GET / }', /^services.b.ready: .* answers no request/],
    ['web: { run: a }\n  b: { run: a, port: none, speaks: http }', /can't have speaks$/],
    ['web: { run: a, port: false }', /^services.web.port: .* → none$/],
    ['web: { run: a, port: none }', /^services: all services are workers or steps/],
  ])('is refused with a reason in %s', (services, problem) => {
    expect(problemsOf(`\n  jobs: { run: a, port: none }\n  ${services}`)).toEqual([expect.stringMatching(problem)])
  })

  it('gets no request', () => {
    expect(problemsOf(`${WEB}\n  jobs: { run: a, port: none }`, '{ to: jobs, http: GET / }')).toEqual([
      expect.stringMatching(/^requests.home.to: jobs is a worker \(port: none\), so it gets no requests/),
    ])
  })
})

describe('ready by a line of the output', () => {
  it.each([
    ['{ logs: up$ }', 0],
    ['{ logs: up$, http: GET / }', 1],
    ['[{ http: GET / }, { logs: up$ }]', 1],
  ])('is read from %s', (ready, requests) => {
    const [web] = described(`\n  web: { run: a, ready: ${ready} }`).services
    expect([web!.readyLine, web!.description.ready.length]).toEqual(['up$', requests])
  })

  it('counts only what was printed since the start, without colours', async () => {
    const description = described(`${WEB}\n  jobs: { run: a, port: none, ready: { logs: "^\${id} is up$" } }`)
    const log = join(newFolder(), 'jobs.log')
    appendFileSync(log, 'jobs is up\n')
    const unmet = readinessOf(contextsOf({ description, home: '/', settings: {} }).at(-1)!, 'jobs', new NewLines(log))
    appendFileSync(log, 'loading\n\x1b[32mjobs is')
    expect(String(await unmet())).toBe('no line of its output matches ^${id} is up$')
    appendFileSync(log, ' up\x1b[0m\r\nmore\n')
    expect([await unmet(), await unmet()]).toEqual([null, null])
  })

  it.each([
    ['run: a, ready: { logs: "(" }', /^services.web.ready.logs: /],
    ['run: a, ready: [{ logs: a }, { logs: b }]', /only one line/],
    ['at: "localhost:81", ready: { logs: a }', /doesn't see the output/],
  ])('is refused in %s', (web, problem) => {
    expect(problemsOf(`\n  web: { ${web} }`)).toEqual([expect.stringMatching(problem)])
  })
})

describe('a step', () => {
  const orderOf = (services: string): Record<string, string> =>
    Object.fromEntries(servicesOf(described(services)).map(({ name, after }) => [name, after.join(' ')]))
  const MIGRATE = '\n  migrate: { run: "migrate ${queue}", once: true }'

  it('is not among the services', () => {
    const { services, steps, nodes } = described(WEB + MIGRATE, 'GET /')
    expect([services, steps].map((all) => all.map(({ name }) => name))).toEqual([['web', 'queue'], ['migrate']])
    expect(nodes).toEqual(['web', 'queue'])
  })

  it('is a caller for which Kafka has a port', () => {
    const description = described(`${WEB}\n  bus: { use: kafka }\n  topics: { run: "create \${bus}", once: true }`)
    const bus = contextOf(contextsOf({ description, home: '/', settings: {} }), 'bus')
    expect(bus.description.ports).toContain('for:topics')
  })

  it('has fixed ports that can be held', () => {
    const description = described(`${WEB}\n  migrate: { run: a, once: true, calls: { queue: 7001 } }`)
    expect(fixedLinksOf(description)).toMatchObject([{ from: 'migrate', to: 'queue', port: 7001 }])
  })

  it('gets variables from a plan', () => {
    const description = described(`${WEB}\n  seed: { run: a, once: true, env: { ROW_COUNT: 10 } }`)
    const text = 'faultline: 1\ntitle: t\ncluster: { system: ./a.yaml, env: { seed: { ROW_COUNT: 500 } } }'
    const { env } = parsePlan(text, () => ({ description })).plan!.cluster.described!
    expect(variablesOf(withEnv(description, env))['seed']).toEqual({ ROW_COUNT: '500' })
  })

  it('runs after what it calls, and before the services that the user starts', () => {
    const others = '\n  jobs: { run: a, port: none }\n  mail: { at: "localhost:25" }'
    expect(orderOf(WEB + others + MIGRATE)).toEqual({
      web: 'queue migrate',
      queue: '',
      jobs: 'migrate',
      mail: '',
      migrate: 'queue',
    })
  })

  it('runs after a service that it calls, and after all that this one calls', () => {
    const services = '\n  web: { run: "a ${pay}" }\n  pay: { run: a }\n  seed: { run: "a ${web}", once: true }'
    expect(orderOf(services)).toEqual({ web: 'pay', pay: '', seed: 'web pay' })
  })

  it('delays only the services that name it, if any does', () => {
    const order = orderOf(`${WEB + MIGRATE}\n  jobs: { run: a, port: none, after: migrate }`)
    expect(order).toMatchObject({ web: 'queue', jobs: 'migrate' })
  })

  it('runs after the steps above it, unless after says otherwise', () => {
    const steps = (first: string): string => `${WEB}\n  a: { run: a, once: true${first} }\n  b: { run: a, once: true }`
    expect(orderOf(steps(''))).toMatchObject({ a: '', b: 'a', web: 'queue a b' })
    expect(orderOf(steps(', after: [b]'))).toMatchObject({ a: 'b', b: '', web: 'queue a b' })
  })

  it('lets after choose the order of services that call each other', () => {
    expect(orderOf('\n  web: { run: "a ${b}", after: b }\n  b: { run: "b ${web}" }')).toEqual({ web: 'b', b: '' })
  })

  it.each([
    [
      'web: { run: a, after: [seed] }',
      /^services.web.after\[0\]: web would never start: it waits for seed, which waits for web\./,
    ],
    ['web: { run: a, after: [sead] }', /"sead" is not another service or step; there is seed → seed$/],
    ['web: { run: a, after: web }', /"web" is not another service or step/],
    ['web: { run: "a ${seed}" }', /seed is a step \(once: true\), so it has no address to call/],
    [
      'web: { run: a }\n  b: { run: a, once: true, replicas: 2 }',
      /a step runs once and ends, so it can't have replicas/,
    ],
    ['web: { run: a }\n  b: { use: valkey, once: true }', /a service with use can't have once/],
  ])('is refused with a reason in %s', (services, problem) => {
    const seed = '\n  seed: { run: "a ${web}", once: true }'
    expect(problemsOf(`${seed}\n  ${services}`)).toEqual([expect.stringMatching(problem)])
  })
})

describe('a system with a worker and a step', () => {
  const description = described(`${WEB}
  jobs: { run: "work \${queue} \${mail}", port: none }
  mail: { run: mail }
  migrate: { run: "migrate \${queue}", once: true }`)
  const planned = (timeline: string) =>
    parsePlan(`faultline: 1\ntitle: t\ncluster: { system: ./a.yaml }\ntimeline: [${timeline}]`, () => ({ description }))

  it('gets a first plan without the faults that only the worker would meet', () => {
    const text = firstPlan(description, './a.yaml', 't')
    const { timeline } = parsePlan(text, () => ({ description })).plan!
    expect(timeline.map(({ target }) => target.text)).toEqual(['*->queue', 'queue', '*->queue'])
    expect(text).toContain('# This plan has no fault on jobs.')
  })

  it('gets a check-up that kills the worker, and knows no step', () => {
    const battery = batteryOf(planned('').plan!)
    expect(battery.map(({ id }) => id)).toContain('jobs-dies')
    expect(JSON.stringify(battery)).not.toContain('migrate')
  })

  it.each([
    ['fault: crash, target: migrate', /"migrate"/],
    ['fault: latency, latency: 1s, target: migrate->queue', /"migrate"/],
    ['fault: latency, latency: 1s, target: jobs, path: client', /no request goes to jobs/],
  ])('refuses %s', (fault, why) => {
    const { problems } = planned(`{ id: f, at: 0s, for: 1s, ${fault} }`)
    expect(String(problems.find(({ severity }) => severity === 'error')?.message)).toMatch(why)
  })

  it('gets a target for Kubernetes without a host for the worker', () => {
    expect(newKubernetesTarget(planned('').plan!)).toContain('  jobs: { labels: { app: jobs } }\n')
  })

  it('shows the step in the trust question', () => {
    const [commands] = disclosureOf({ description, home: '/shop', settings: {} })
    const { text, note } = commands!.items.find(({ name }) => name === 'migrate')!
    expect([text, String(note)]).toEqual(['migrate ${queue}', 'runs once at each start of the system, in /shop'])
  })
})
