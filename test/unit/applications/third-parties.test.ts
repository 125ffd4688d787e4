/** Descriptions with canned answers, and with services that are called by their own HTTPS address. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import tls from 'node:tls'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { routeReader } from '@shared/protocols/route'
import type { Description } from '@shared/descriptions/description'
import { getsHttpsProxy } from '@shared/descriptions/sections/origins'
import { contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { LinkUse } from '../../../src-main/cluster/link-use'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { disclosureOf } from '../../../src-main/applications/loading/disclosure'
import { commandsOf } from '../../../src-main/applications/nodes/commands'
import { explainMiss, unproxiedCallers } from '../../../src-main/applications/third-parties/findings'
import {
  directConnection,
  standInLinks,
  unusedStandIns,
} from '../../../src-main/applications/third-parties/unused-stand-ins'
import {
  proxyVariables,
  trustVariables,
  withoutPlainProxy,
} from '../../../src-main/applications/third-parties/variables'
import { newFolder } from '../../folder'

const parsed = (services: string) =>
  parseSystem(
    `system: 1\nname: Shop\nsettings: { wait: 1s, n: 2 }\nrequests: { home: { to: web, http: GET / } }\nservices:${services}\n`,
  )

function described(services: string): Description {
  const { description, problems } = parsed(services)
  expect(problems.map(({ message }) => String(message))).toEqual([])
  return description!
}

const proxiedIn = ({ services }: Description): string[] =>
  services.filter((service) => getsHttpsProxy(service, services)).map(({ name }) => name)

const linksIn = ({ services }: Description): string[] =>
  services.flatMap(({ name, calls }) => calls.map(({ to }) => `${name}->${to}`))

function envOfWeb(description: Description): Record<string, string> {
  const [context] = contextsOf({ description, home: '/', settings: { wait: '1s', n: '2' } }, [], {
    placeOf: (id) => ({ id, dir: '/own', ports: { port: { own: 4000, public: 4000 } } }),
    portOf: () => 5000,
    secrets: new Secrets(),
  })
  return commandsOf(context!, 'web')[0]!.env
}

const WEB = '\n  web: { run: node web.mjs }'
const PAY = '\n  pay: { host: pay.example, answers: { /*: 200 } }'
const API = '\n  api: { at: "https://api.provider.example" }'

describe('canned answers', () => {
  it('have a short form for a status and for a text, and the delay of their service', () => {
    const { services } = described(`${WEB}
  pay:
    delay: \${wait}
    answers: { GET /a: 204, GET /b: pong, /c: , "POST /d/:id": { status: 201, body: "\${id}", delay: 5ms } }`)
    expect(services[1]).toMatchObject({ speaks: 'http' })
    expect(services[1]!.canned!.answers).toMatchObject([
      { route: 'GET /a', status: 204, body: null, delay: { setting: 'wait' } },
      { route: 'GET /b', status: 200, body: { text: 'pong' } },
      { route: '/c', status: 200, body: null },
      { route: 'POST /d/:id', status: 201, body: { text: '${id}' }, delay: 5 },
    ])
  })

  it('get the segments that the placeholders of their route stand for', () => {
    const read = routeReader('GET /v*/users/:user/cards/{card}')
    expect(read('GET /v1/x/users/7/cards/c_1/')).toEqual([
      ['user', '7'],
      ['card', 'c_1'],
    ])
    expect(read('POST /v1/users/7/cards/c_1')).toBeNull()
  })

  it('show their routes, their secrets and the proxy in the trust question', () => {
    const description = described(`${WEB}\n  pay: { host: pay.example, answers: { GET /key: "\${env.KEY}" } }`)
    const shown = JSON.stringify(disclosureOf({ description, home: '/', settings: { wait: '1s', n: '2' } }))
    for (const text of ['GET /key ${env.KEY}', 'in place of https://pay.example', 'HTTPS_PROXY'])
      expect(shown).toContain(text)
  })
})

describe('a service with an HTTPS address', () => {
  it('is still reached at 127.0.0.1 and without a proxy by a caller that has its url or its address', () => {
    const description = described(`\n  web: { run: node web.mjs, env: { URL: "\${api.url}", AT: "\${api}" } }${API}`)
    expect(envOfWeb(description)).toMatchObject({ URL: 'https://127.0.0.1:5000', AT: '127.0.0.1:5000' })
    expect(proxiedIn(description)).toEqual([])
  })

  it.each(['calls: [api]', 'calls: api', 'env: { URL: "${api.origin}" }'])('is called by name with %s', (written) => {
    const description = described(`\n  web: { run: node web.mjs, ${written} }\n  other: { run: node other.mjs }${API}`)
    expect([linksIn(description), proxiedIn(description)]).toEqual([['web->api'], ['web']])
  })

  it('has its own URL as its origin', () => {
    const description = described(`
  web: { run: node web.mjs, env: { API: "\${api.origin}", PAY: "\${pay.origin}/v1" } }${API}
  pay: { host: "HTTPS://Pay.example.:8443/", answers: { /*: 200 } }`)
    expect(envOfWeb(description)).toMatchObject({
      API: 'https://api.provider.example',
      PAY: 'https://pay.example:8443/v1',
    })
  })

  it('is called by all own services if it is a stand-in that none names, and none of them can pass the proxy', () => {
    const others = `
  admin: { run: node admin.mjs }
  db: { use: valkey }
  old: { at: "localhost:7000" }
  pay: { host: pay.example, answers: { /*: 200 } }`
    expect(linksIn(described(WEB + others))).toEqual(['web->pay', 'admin->pay'])
    const named = described(`\n  web: { run: node web.mjs, calls: [pay] }${others}`)
    expect([linksIn(named), proxiedIn(named)]).toEqual([['web->pay'], ['web', 'admin']])
  })
})

describe('the warnings about a stand-in', () => {
  function useOf(...links: string[]): LinkUse {
    const use = new LinkUse()
    for (const link of links) use.of(link).connections++
    return use
  }
  const warnings = (services: string, ...used: string[]): string[] =>
    unusedStandIns(standInLinks(described(services).services), useOf(...used)).map(String)

  it('come once if no implied link was used, and for each named link that was not', () => {
    const implied = `${WEB}\n  admin: { run: a }${PAY}`
    expect(warnings(implied)).toEqual([expect.stringContaining('pay has had no call from web or admin.')])
    expect(warnings(implied, 'web->pay')).toEqual([])
    const named = `\n  web: { run: a, calls: [pay] }\n  admin: { run: a, calls: [pay] }${PAY}`
    expect(warnings(named, 'web->pay')).toEqual([expect.stringContaining('no call from admin.')])
  })

  it.each([
    ['', '203.0.113.9', 443, true],
    ['', '203.0.113.9', 5432, false],
    ['', '127.0.0.1', 443, false],
    [', env: { NO_PROXY: s3.example }', '203.0.113.9', 443, false],
  ])(
    'become a reason to stop for a caller%s that is connected to %s:%i: %s',
    (env, remoteAddress, remotePort, stops) => {
      const [link] = standInLinks(described(`\n  web: { run: a${env} }${PAY}`).services)
      const socket = { pid: 1, address: '192.0.2.1', port: 50_000, remoteAddress, remotePort }
      expect(directConnection(link!, [socket]) !== null).toBe(stops)
    },
  )

  it("name a service that can't get the proxy, until it has the fixed port that they suggest", () => {
    const beside = (web: string) => unproxiedCallers(described(`\n  web: ${web}\n  db: { use: valkey }${API}${PAY}`))
    expect(beside('{ at: "localhost:7000" }').map(({ what, remedy }) => `${what} ${remedy}`)).toEqual([
      expect.stringMatching(/^web gets no HTTPS proxy.* https:..pay.example reach the real host.*{ pay: 18080 }/),
    ])
    expect(beside('{ at: "localhost:7000", calls: { pay: 18080 } }')).toEqual([])
    expect(beside('{ run: a }')).toEqual([])
  })

  it('suggest the origin to a caller with fixed ports, which can have no list under calls', () => {
    const web = (env: string) => `\n  web: { run: a, calls: { db: 15432 }${env} }\n  db: { use: valkey }${API}`
    const { services } = described(web(''))
    const { remedy } = explainMiss({ why: 'refused', target: 'api.provider.example:443' }, services[0]!, services)
    expect(String(remedy)).toContain('${api.origin} to the env of web')
    expect(linksIn(described(web(', env: { API: "${api.origin}" }')))).toEqual(['web->db', 'web->api'])
  })
})

it('accepts two services at one HTTPS address if neither is called by name', () => {
  described(`${WEB}${API}\n  twin: { at: "https://api.provider.example" }`)
})

it.each([
  [`${WEB}${PAY}\n  api: { at: "https://PAY.example." }`, /also the address of api/, null],
  [`\n  web: { run: a, calls: [api] }${API}\n  b: { at: "https://API.provider.example:443" }`, /address of b/, null],
  [`${WEB}\n  pay: { answers: {} }`, /has no route/, '{ "GET /ping": 204 }'],
  [`${WEB}\n  pay: { answers: { post charges: 201 } }`, /post charges/, 'POST /charges'],
  [`${WEB}\n  pay: { answers: { /a: { stauts: 201 } } }`, /stauts/, 'status'],
  [`${WEB}\n  pay: { answers: { "/a/:id": "\${idd}" } }`, /idd/, '${id}'],
  [`${WEB}\n  pay: { answers: { /a: { delay: "\${wait.ms}" } } }`, /not a setting with a duration/, '${wait}'],
  [`${WEB}\n  pay: { answers: { /a: { delay: "\${n}" } } }`, /not a setting with a duration/, null],
  [`${WEB}\n  pay: { answers: { /a: 200 }, replicas: 2 }`, /can't have replicas/, null],
  [`${WEB}\n  pay: { answers: { /a: 200 }, host: "https://pay.example/v1" }`, /name of an HTTPS host/, 'pay.example'],
  [`${WEB}\n  pay: { answers: { /a: 200 }, host: api.provider.example }${API}`, /also the address of api/, null],
  [`\n  web: { run: a, calls: [apy] }${API}`, /not another service/, 'api'],
  ['\n  web: { run: a, calls: [db] }\n  db: { use: valkey }', /gives no ports/, '{ db: 15432 }'],
  [`\n  web: { at: "localhost:1", calls: [api] }${API}`, /gives no ports/, '{ api: 15432 }'],
  ['\n  web: { run: "a ${api.origin}" }\n  api: { at: "localhost:1" }', /needs an address with https/, '${api.url}'],
])('refuses %s', (services, problem, suggestion) => {
  const problems = parsed(services).problems.map((one) => [String(one.message), one.suggestion])
  expect(problems).toEqual([[expect.stringMatching(problem), suggestion]])
})

describe('the variables of a caller', () => {
  it("replace the user's proxy, and keep the exceptions that can't apply to a named host", () => {
    const own = {
      https_proxy: 'http://proxy.corp.example:3128',
      NO_PROXY: 'wiki.corp.example, .provider.example,*.Provider.example,api.provider.example:443,example',
      no_proxy: '*',
      JAVA_TOOL_OPTIONS: '-Xmx1g',
    }
    expect(proxyVariables(own, 9, ['api.provider.example'])).toMatchObject({
      https_proxy: 'http://127.0.0.1:9',
      HTTPS_PROXY: 'http://127.0.0.1:9',
      NO_PROXY: 'wiki.corp.example,127.0.0.1,localhost,::1',
      no_proxy: 'wiki.corp.example,127.0.0.1,localhost,::1',
      npm_config_https_proxy: 'http://127.0.0.1:9',
      npm_config_no_proxy: 'wiki.corp.example,127.0.0.1,localhost,::1',
      JAVA_TOOL_OPTIONS: expect.stringMatching(/^-Xmx1g .*proxyPort=9 /),
    })
    expect(proxyVariables({}, 9, ['localhost'])['NO_PROXY']).toBe('127.0.0.1,::1')
    expect(proxyVariables({ NO_PROXY: '10.0.0.0/8' }, 9, ['10.1.2.3'])['NO_PROXY']).toBe('127.0.0.1,localhost,::1')
  })

  it('read * anywhere in an exception as any text', () => {
    const NO_PROXY = 'api.*,*provider*,a*.example,wiki.*,*.corp.*'
    expect(proxyVariables({ NO_PROXY }, 9, ['api.provider.example'])['NO_PROXY']).toMatch(/^wiki\.\*,\*\.corp\.\*,127/)
  })

  it('empty an inherited proxy for plain HTTP, but not one in the description', () => {
    const inherited = { HTTP_PROXY: 'a', http_proxy: 'a', ALL_PROXY: 'a', npm_config_proxy: 'a', NO_PROXY: '*' }
    expect(withoutPlainProxy(inherited, { http_proxy: 'b' })).toEqual({})
    expect(withoutPlainProxy(inherited, {})).toEqual({
      http_proxy: '',
      HTTP_PROXY: '',
      ALL_PROXY: '',
      npm_config_proxy: '',
    })
  })

  it("keep the authorities of the system's store", () => {
    const company = '-----BEGIN CERTIFICATE-----\nCCCC\n-----END CERTIFICATE-----'
    const store = vi.spyOn(tls, 'getCACertificates').mockReturnValue([company])
    onTestFinished(() => store.mockRestore())
    const folder = newFolder()
    expect(readFileSync(trustVariables({}, folder, '', folder)['SSL_CERT_FILE']!, 'utf8')).toContain(company)
  })

  it("add the lab's authority to those that the user trusts", () => {
    const folder = newFolder()
    const [ours, theirs] = ['AAAA', 'BBBB'].map(
      (der) => `-----BEGIN CERTIFICATE-----\n${der}\n-----END CERTIFICATE-----`,
    )
    writeFileSync(join(folder, 'theirs.pem'), `a comment\n${theirs}\n`)
    const variables = trustVariables({ REQUESTS_CA_BUNDLE: 'theirs.pem' }, folder, ours!, join(folder, 'trust'))
    expect(readFileSync(variables['REQUESTS_CA_BUNDLE']!, 'utf8')).toBe(`${ours}\n${theirs}\n`)
    const usual = readFileSync(variables['SSL_CERT_FILE']!, 'utf8')
    expect([usual.startsWith(ours!), usual.split('BEGIN').length > 50]).toEqual([true, true])
  })
})
