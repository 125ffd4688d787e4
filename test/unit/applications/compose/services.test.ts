import { describe, expect, test } from 'vitest'
import { asDescription } from '@shared/descriptions/compose/files'
import { withLinksOf, withSurvey } from '@shared/descriptions/compose/survey'
import { changedVariablesOf } from '@shared/descriptions/compose/variables'
import { namedRequestsOf } from '@shared/descriptions/description'
import { completionsInDescription, helpInDescription } from '@shared/descriptions/editing/assist'
import { problemWith, withEnv } from '@shared/plan/sections/env'
import { contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { byName, callsOf, dependsOn, partsWith, published, read, SHOP, SURVEY, surveyOf } from './projects'

const requestsOf = (description) => namedRequestsOf(description).map(({ to, http }) => `${to} ${http.path}`)

/** Returns the variables that the lab changes in the first container of a service. */
function changedIn(description, name) {
  const layout = {
    placeOf: (id, { ports }) => ({ id, dir: '', ports: Object.fromEntries(ports.map((port) => [port, { own: 1 }])) }),
    portOf: () => 20_001,
    secrets: new Secrets(),
  }
  const context = contextsOf({ description, home: '/', settings: {} }, [], layout).find(
    (one) => one.service.name === name,
  )
  return changedVariablesOf(context.service, context, context.places[0].id)
}

describe('before a survey', () => {
  test('the compose file decides names, kinds, ports, replicas and the order of the start', () => {
    const { description, problems } = read()
    expect(problems).toEqual([])
    expect(description).toMatchObject({ name: 'shop', compose: { isSurveyed: false, version: 'v1' } })
    expect(description.nodes).toEqual(['web', 'my_api1', 'my_api2', 'db', 'jobs'])
    expect(byName(description, ({ kind, composed, after }) => [composed.key, kind, composed.ports, after])).toEqual({
      web: ['web', 'server', { port: 8080 }, ['my_api']],
      my_api: ['my-api', 'server', { port: 3000, port9229: 9229 }, ['db', 'migrate']],
      db: ['db', 'worker', {}, []],
      jobs: ['jobs', 'worker', {}, []],
      migrate: ['migrate', 'step', {}, ['db']],
    })
  })

  test('a container may call each service with which it shares a network', () => {
    const on = (...names) => ({ image: 'x', networks: Object.fromEntries(names.map((name) => [name, null])) })
    const { description } = read('', {
      web: { ...on('front'), ports: published(80) },
      api: on('front', 'back'),
      db: on('back'),
    })
    expect(callsOf(description)).toEqual({ web: ['api'], api: ['web', 'db'], db: ['api'] })
  })

  test('each published service may have a page, so a plan that names its request is valid on any computer', () => {
    const services = {
      ...SHOP,
      admin: { image: 'x', ports: published(81) },
      db: { ...SHOP.db, ports: published(5432) },
    }
    expect(requestsOf(read('', services).description)).toEqual(['web /', 'admin /'])
  })

  test('a container has three minutes and its start period to become ready, unless the description sets a limit', () => {
    const project = { web: { image: 'x' }, db: { image: 'x', healthcheck: { start_period: '1m30s' } } }
    const limitsOf = (text) => byName(read(text, project).description, ({ description }) => description.readyWithinMs)
    expect(limitsOf('')).toEqual({ web: 180_000, db: 270_000 })
    expect(limitsOf('readyWithin: 10s\nservices: { db: { readyWithin: 20s } }')).toEqual({ web: 10_000, db: 20_000 })
  })

  test('services whose names become the same stay apart', () => {
    const { description } = read('', { 'a-b': { image: 'x' }, a_b: { image: 'x' }, client: { image: 'x' } })
    expect(description.nodes).toEqual(['a_b', 'a_b_2', 'client_service'])
  })
})

describe('a survey', () => {
  test('decides kinds, ports, protocols, links, and the requests of a description that has none', () => {
    const description = withSurvey(read().description, SURVEY)
    expect(description.compose.isSurveyed).toBe(true)
    expect(callsOf(description)).toEqual({ web: ['my_api'], my_api: ['db'], db: [], jobs: ['db'], migrate: ['db'] })
    expect(byName(description).db).toMatchObject({ kind: 'server', speaks: 'tcp', composed: { ports: { port: 5432 } } })
    expect(byName(description).my_api.description.ports).toEqual(['port', 'port9100'])
    expect(requestsOf(description)).toEqual(['web /shop'])
  })

  test('that is empty leaves only the written links, whatever an earlier one has found', () => {
    const { description } = read('services: { jobs: { calls: [db] } }')
    const empty = withSurvey(withSurvey(description, SURVEY), surveyOf({}))
    expect(empty).toEqual(withSurvey(description, surveyOf({})))
    expect(callsOf(empty)).toEqual({ web: [], my_api: [], db: [], jobs: ['db'], migrate: [] })
    expect(empty).toMatchObject({ client: { kind: 'none' }, compose: { isSurveyed: false } })
  })

  test('turns a container that has ended into a step, and one that never listens into a worker', () => {
    const description = withSurvey(
      read().description,
      surveyOf({ ...SURVEY.services, jobs: { isStep: true }, my_api: {} }),
    )
    expect(description.steps.map(({ name }) => name)).toEqual(['jobs', 'migrate'])
    expect(byName(description).my_api.kind).toBe('worker')
    expect(callsOf(description).web).toEqual([])
  })

  test('changes nothing that the description says', () => {
    const written = 'services: { my_api: { port: 9100, speaks: tcp }, jobs: { once: false } }\nrequests: { a: GET /a }'
    const description = withSurvey(read(written).description, surveyOf({ ...SURVEY.services, jobs: { isStep: true } }))
    expect(byName(description).my_api).toMatchObject({
      speaks: 'tcp',
      port: null,
      composed: { ports: { port: 9100, port3000: 3000 } },
    })
    expect(byName(description).jobs.kind).toBe('worker')
    expect(requestsOf(description)).toEqual(['web /a'])
  })

  test('that has grown adds no link to a plan that was read before', () => {
    const description = withLinksOf(withSurvey(read().description, SURVEY), [{ name: 'jobs', calls: [] }])
    expect(callsOf(description)).toMatchObject({ jobs: [], migrate: ['db'] })
  })
})

describe('the key compose', () => {
  test('leaves out a service with the dependencies on it, by either of its names', () => {
    const { description } = read('', SHOP, '{ files: [compose.yaml], without: [my_api, jobs] }')
    expect(byName(description, ({ after }) => after)).toEqual({ web: [], db: [], migrate: ['db'] })
    expect(description.compose.without).toEqual(['my-api', 'jobs'])
  })

  test.each([
    ['', '{ files: a.yaml, without: [job] }', /job is not among the services/, 'jobs'],
    ['', '{ without: [jobs] }', /files/, 'files: [compose.yaml]'],
    ['', '{ files: a.yaml, without: [web, my-api, db, migrate, jobs] }', /starts no service/, null],
    ['services: { wbe: { replicas: 2 } }', undefined, /starts no service wbe/, 'web'],
    ['services: { web: { cwd: src } }', undefined, /web is a container, so it can't have cwd/, null],
    ['services: { web: { calls: { db: 5432 } } }', undefined, /list of names/, '[my_api]'],
    ['services: { web: { calls: [jobs] } }', undefined, /names no port of jobs/, 'services: { jobs: { port: 8080 } }'],
    ['services: { web: { calls: [migrate] } }', undefined, /migrate runs once/, null],
    ['services: { db: { after: web } }', undefined, /db would never start/, null],
    ['services: { pay: { host: pay.example, answers: { GET /: 200 } } }', undefined, /containers don't/, null],
    ['', '{ files: a.yaml, allow: [localhost] }', /not a valid outside host/, null],
    ['', '{ files: a.yaml, allow: ["https://me:pw@a.example/x"] }', /not a valid outside host/, 'a.example'],
    ['services: { db: { use: kafka } }', undefined, /which containers can't reach/, null],
  ])('explains a mistake: %s %s', (more, compose, problem, suggestion) => {
    expect(read(more, SHOP, compose).problems).toEqual([[expect.stringMatching(problem), suggestion]])
  })

  test('a compose file stands for a description that names it, and a description for itself', () => {
    const description = 'system: 1\nservices: { web: { image: x } }\n'
    expect(asDescription('a b.yml', '\uFEFFservices:\r\n  web: { image: x }\r\n')).toBe(
      'system: 1\ncompose: "./a b.yml"\n',
    )
    expect(asDescription('a.yml', 'include: [web/compose.yaml]')).toContain('compose: "./a.yml"')
    expect(asDescription('a.yml', description)).toBe(description)
    expect(asDescription('a.yml', 'services: { web: { run: x } }')).not.toContain('compose')
  })

  test.each([
    '"system": 1\nservices: { web: { run: x } }\nsettings:\n  build: { default: a }\n',
    '{ "system": 1, "services": { "web": { "image": "x" } } }',
    'services:\n  web:\n    run: x\n    env:\n      image: a\n',
    'services: { web: { command: x } }\nrequests: { a: GET / }\n',
  ])('%j is no compose file', (text) => {
    expect(asDescription('a.yml', text)).toBe(text)
  })
})

describe('entries of services', () => {
  test('a local process keeps the name, the port and the order of its container, and calls what it names', () => {
    const { description } = read('services: { my_api: { run: npm start, port: 4000, env: { DB: "${db}" } } }')
    expect(byName(description).my_api).toMatchObject({
      port: 4000,
      replicas: 1,
      after: ['db', 'migrate'],
      calls: [{ to: 'db' }],
      composed: { key: 'my-api', isContainer: false, ports: { port: 3000 } },
    })
    expect(byName(description).db).toMatchObject({ kind: 'server', composed: { ports: { port: 5432 } } })
    expect(callsOf(withSurvey(description, SURVEY))).toMatchObject({ web: ['my_api'], my_api: ['db'] })
  })

  test('a local process in place of a step is a step', () => {
    expect(read('services: { migrate: { run: ./migrate } }').description.steps).toMatchObject([{ name: 'migrate' }])
  })

  test('a container gets the addresses inside its network, and waits for parts', () => {
    const { description, problems } = read(`services:
  mail: { answers: { POST /send: 202 } }
  cache: { use: valkey }
  web: { env: { MAIL: "\${mail.url}", API: "\${my_api}", CACHE: "\${cache.url} \${cache.hosts}", OWN: "\${port}" } }`)
    expect(problems).toEqual([])
    expect(changedIn(description, 'web')).toEqual({
      MAIL: 'http://mail:80',
      API: 'my-api:3000',
      CACHE: 'redis://cache:6379 cache:6379',
      OWN: '8080',
    })
    expect(byName(description).jobs.after).toEqual(['mail', 'cache'])
  })
})

describe('the editor', () => {
  const labelsAtEnd = (more, after = '') => {
    const text = `system: 1\ncompose: ./compose.yaml\n${more}`
    return completionsInDescription(text + after, text.length, partsWith()).options.map(({ label }) => label)
  }

  test('offers the containers as entries of services, and their addresses as placeholders', () => {
    expect(labelsAtEnd('services:\n  web: {}\n  ')).toEqual(['my_api', 'db', 'migrate', 'jobs'])
    expect(labelsAtEnd('services:\n  web:\n    env:\n      A: "${', '}"')).toContain('my_api.url')
  })

  test('explains the keys of compose', () => {
    const text = 'system: 1\ncompose: { files: a.yaml, without: [jobs] }'
    expect(`${helpInDescription(text, text.indexOf('without') + 1, partsWith()).text}`).toContain("don't start")
  })
})

describe('requests without to', () => {
  const server = (more) => ({ image: 'x', ports: published(80), ...more })

  test.each([
    ['alone publishes a port', { api: { image: 'x', expose: ['80'] }, proxy: server() }],
    ['publishes at any port', { api: { image: 'x', expose: ['80'] }, proxy: server({ ports: [{ target: 80 }] }) }],
    ['is no database', { db: server({ image: 'postgres' }), proxy: server() }],
  ])('go to the server that %s', (_, services) => {
    expect(requestsOf(read('requests: { a: GET /a }', services).description)).toEqual(['proxy /a'])
  })

  test.each([{ depends_on: dependsOn('web') }, { environment: { UP: 'http://web' } }])(
    'need it beside a published dashboard with %j',
    (keys) => {
      const { problems } = read('requests: { a: GET /a }', { web: server(), flower: server(keys) })
      expect(problems).toEqual([[expect.stringContaining('flower'), 'to: web']])
    },
  )

  test('need it if two servers are alike', () => {
    expect(read('requests: { a: GET /a }', { vote: server(), result: server() }).problems).toEqual([
      [expect.any(String), 'to: vote'],
    ])
  })
})

describe("a container's variables", () => {
  test('can be set by a plan, and only those that are set replace the real ones', () => {
    const { description } = read()
    expect(problemWith(description, 'web', 'TIMEOUT_MS', '300')).toBeNull()
    expect(changedIn(description, 'web')).toEqual({})
    expect(changedIn(withEnv(description, { web: { TIMEOUT_MS: '300' } }), 'web')).toEqual({ TIMEOUT_MS: '300' })
  })

  test('can be set only if the project or the description has them', () => {
    expect(problemWith(read().description, 'web', 'RETRIES', '1')).toMatchObject({ place: 'name' })
    expect(
      problemWith(read('services: { web: { env: { RETRIES: 0 } } }').description, 'web', 'RETRIES', '1'),
    ).toBeNull()
  })

  test('are no placeholders of ours', () => {
    expect(byName(read().description).my_api.description.env.GREETING.others).toBe('Hello ${$}{name}')
  })

  test('are absent from the description if they contain a secret, and no plan sets those', () => {
    const { description } = read()
    expect(JSON.stringify(description)).not.toContain('hunter2')
    expect(`${problemWith(description, 'my_api', 'DB', 'x').problem}`).toContain('DB of my_api contains a secret')
  })
})
