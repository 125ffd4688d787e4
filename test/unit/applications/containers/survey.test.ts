/** What a survey concludes from what it has seen. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { composeWithout } from '@shared/descriptions/compose/choice'
import { isHelper } from '@shared/descriptions/compose/helpers'
import { withEnv } from '@shared/plan/sections/env'
import { withSurvey } from '@shared/descriptions/compose/survey'
import { ConnectionCounts } from '../../../../src-main/applications/compose/bridge/seen'
import {
  configurationsWith,
  currentSurvey,
  wasSurveyed,
  readSurvey,
  writtenVersionOf,
  saveSurvey,
} from '../../../../src-main/applications/loading/surveys'
import { Activity, missingPorts } from '../../../../src-main/applications/trial/activity'
import { innerAmong, storablePath } from '../../../../src-main/applications/trial/pages'
import { repeatWhileLinksAppear } from '../../../../src-main/applications/trial/rounds'
import { linkSteps, socketSteps, unseenSteps } from '../../../../src-main/applications/trial/project-steps'
import { surveyServices } from '../../../../src-main/applications/trial/survey'
import { newFolder } from '../../../folder'
import { byName, dependsOn, published, read, SHOP, SURVEY, surveyOf } from '../compose/projects'

const unlinked = withSurvey(read().description, { services: {} })
const linkOf = (from, to, port, more = {}) => ({
  from,
  to,
  port,
  isHttp: false,
  connections: 1,
  bytes: 10,
  calls: {},
  ...more,
})

function surveyWith(seen, { links = [], atStart = [], earlier = {} } = {}) {
  const nothing = { listening: [], exposed: [], isStep: false, page: null, awaitedSteps: [] }
  const observed = Object.values(byName(unlinked, (service) => ({ service, ...nothing, ...seen[service.name] })))
  return surveyServices(observed, { links, atStart }, earlier)
}

describe('a container that starts', () => {
  const idle = { ports: [], lines: [], cpuMs: 0 }

  it('shows that by a new port, a new kind of line, or a busy processor', () => {
    const activity = new Activity(0)
    const signs = [{ ports: [80] }, { lines: ['Loading the schema'] }, { cpuMs: 900 }]
    for (const [index, sign] of signs.entries()) {
      activity.see((index + 1) * 1_000, { ...idle, ...sign })
      expect(activity.lastMs).toBe((index + 1) * 1_000)
    }
  })

  it('differs from a worker that polls and logs it', () => {
    const activity = new Activity(0)
    for (let second = 1; second < 9; second++)
      activity.see(second * 1_000, { ...idle, lines: [`12:00:0${second} job a${second}f done`], cpuMs: 20 * second })
    expect(activity.lastMs).toBe(1_000)
  })
})

describe('a container without a port', () => {
  const stepsOf = (name, description = unlinked, open = {}) => {
    const sockets = { ports: [], loopbackPorts: [], udpPorts: [], ...open }
    const watched = { node: { id: name }, service: byName(description)[name], sockets }
    return socketSteps(watched, { ports: [], mainPort: null }, []).map((step) => [
      !!step.warning,
      `${step.answer} ${step.remedy}`,
    ])
  }

  it('is awaited as long as it has opened none that the compose file names', () => {
    const missing = (name, ports, loopbackPorts = []) => missingPorts(byName(unlinked)[name], { ports, loopbackPorts })
    expect([missing('web', []), missing('web', [41_000]), missing('my_api', [9229])]).toEqual([[8080], [8080], [3000]])
    expect([missing('web', [8080]), missing('web', [], [8080]), missing('jobs', [])]).toEqual([[], [], []])
  })

  it('gets a warning if such a port has not opened, unless the description makes it a worker', () => {
    expect(stepsOf('my_api')).toEqual([[true, expect.stringMatching(/port 3000.*within 180 s.*my_api.port: none/)]])
    expect(stepsOf('my_api', read('services: { my_api: { port: none } }').description)[0][0]).toBe(false)
  })

  it('may be a step that is still running', () => {
    expect(stepsOf('jobs')).toEqual([[false, expect.stringContaining('services.jobs.once: true')]])
  })
})

describe('the pages of a project', () => {
  it('are repeated until each upstream of a load balancer was met', async () => {
    const met = new Set()
    let turn = 0
    await repeatWhileLinksAppear(
      [async () => met.add(turn++ % 10)],
      () => met.size,
      () => false,
    )
    expect(met.size).toBe(10)
  })

  it('leave out those of services that another server calls, but never all', () => {
    const inner = (withPage, ...links) => {
      const ends = links.map((link) => linkOf(...link.split('->')))
      return Object.fromEntries(innerAmong(withPage, ['nginx', 'web1', 'web2'], ends))
    }
    expect(inner(['nginx', 'web1', 'web2'], 'nginx->web1', 'nginx->web2')).toEqual({ web1: 'nginx', web2: 'nginx' })
    expect(inner(['web1'], 'nginx->web1')).toEqual({})
    expect(inner(['web1', 'web2'], 'worker->web1', 'web2->web2')).toEqual({})
    expect(inner(['nginx', 'web1', 'web2'], 'web1->web2', 'web2->web1')).toEqual({})
  })

  it.each([
    ['mailhog/mailhog:v1', null, true],
    ['docker.elastic.co/elasticsearch/elasticsearch:8.15.0', null, true],
    [null, ['celery', '--broker=redis://redis', 'flower', '--port=5555'], true],
    ['flower-shop', ['wait-for', 'elasticsearch', '--', 'node', 'flower.js'], false],
  ])('know whether %s with the command %j is a tool', (image, command, is) => {
    expect(isHelper({ image, entrypoint: null, command })).toBe(is)
  })

  it('are not expected of a tool that depends on the application', () => {
    const flower = { image: 'mher/flower', ports: published(5555), depends_on: dependsOn('web') }
    const { description } = read('', { ...SHOP, flower })
    expect(description.client.requests.map(({ to }) => to)).toEqual(['web'])
  })

  it('have no session id', () => {
    expect(storablePath(new URL('http://localhost/shop;v=1/login;jsessionid=A1?token=b'))).toBe('/shop/login')
  })
})

describe('a survey', () => {
  it('takes the port that is called for the main one, and drops those that the system has chosen', () => {
    const { db, jobs } = surveyWith(
      { db: { listening: [4369, 5672, 41_234], exposed: [4369, 5672] }, jobs: { listening: [39_000] } },
      { links: [linkOf('web', 'db', 5672)] },
    )
    expect(db).toMatchObject({ ports: [4369, 5672], mainPort: 5672 })
    expect(jobs).toMatchObject({ ports: [], mainPort: null })
  })

  it('says HTTP only if the main port speaks it', () => {
    const seen = { my_api: { listening: [3000, 9100] } }
    const http = linkOf('web', 'my_api', 3000, { isHttp: true })
    expect(surveyWith(seen, { links: [http] }).my_api.speaks).toBe('http')
    const withOther = (connections: number) =>
      surveyWith(seen, { links: [{ ...http, connections: 2 }, linkOf('jobs', 'my_api', 9100, { connections })] }).my_api
    expect(withOther(1)).toMatchObject({ mainPort: 3000, speaks: 'http' })
    expect(withOther(3)).toMatchObject({ mainPort: 9100, speaks: 'tcp' })
  })

  it('says gRPC if the main port has got such calls, keeps that without calls, and leaves a store to the tap', () => {
    const seen = { my_api: { listening: [3000] }, db: { listening: [5432] } }
    const links = [
      linkOf('web', 'my_api', 3000, { protocol: 'grpc' }),
      linkOf('my_api', 'db', 5432, { protocol: 'amqp' }),
    ]
    seen.my_api.listening.push(8883)
    const earlier = surveyWith(seen, { links: [linkOf('web', 'my_api', 8883), ...links] })
    expect([earlier.my_api.speaks, earlier.db.speaks]).toEqual(['grpc', 'tcp'])
    expect(surveyWith(seen, { earlier }).my_api.speaks).toBe('grpc')
    expect(byName(withSurvey(read().description, { services: earlier })).my_api.speaks).toBe('grpc')
  })

  it('keeps the links of an earlier one', () => {
    const { web } = surveyWith({}, { links: [linkOf('web', 'db', 5432)], earlier: SURVEY.services })
    expect(web.calls).toEqual(['db', 'my_api'])
  })

  it('orders the start by what was called at the start, unless services need each other', () => {
    const afterIn = (services) => byName(withSurvey(read().description, surveyOf(services)), ({ after }) => after)
    expect(afterIn({ jobs: { after: ['db'] } }).jobs).toEqual(['db'])
    expect(afterIn({ jobs: { after: ['db'] }, db: { after: ['jobs'] } })).toMatchObject({ jobs: [], db: [] })
    expect(afterIn({ db: { after: ['web'] } }).db).toEqual([]) // web depends on my-api, and that on db
  })

  it('is stale after a change of the requests, but keeps its links for the next one', () => {
    vi.stubEnv('FAULTLINE_DATA', newFolder())
    onTestFinished(() => void vi.unstubAllEnvs())
    const home = newFolder()
    const [first, second] = ['/a', '/b'].map(
      (path) => read(`requests: { a: { to: web, http: GET ${path} } }`).description,
    )
    saveSurvey(first, home, { ...SURVEY, written: writtenVersionOf(first) })
    expect(currentSurvey(first, home)).not.toBeNull()
    expect(currentSurvey(second, home)).toBeNull()
    expect(currentSurvey(read().description, home)).toBeNull()
    expect(readSurvey(second, home).services).toEqual(SURVEY.services)
  })

  it.each([
    ['{ env: { UP: a } }', '{ env: { UP: b } }'],
    ['{ port: 3000 }', '{ port: 9100 }'],
    ['{ run: ./one }', '{ run: ./other }'],
  ])('is stale after a change from %s to %s, but not by being applied', (...entries) => {
    const [before, after] = entries.map((entry) => read(`services: { my_api: ${entry} }`).description)
    expect(writtenVersionOf(after)).not.toBe(writtenVersionOf(before))
    expect(writtenVersionOf(withSurvey(before, SURVEY))).toBe(writtenVersionOf(before))
  })

  it('is not current without the version of its description, as after a failed request', () => {
    vi.stubEnv('FAULTLINE_DATA', newFolder())
    onTestFinished(() => void vi.unstubAllEnvs())
    const home = newFolder()
    saveSurvey(unlinked, home, { ...SURVEY, written: undefined })
    expect(currentSurvey(unlinked, home)).toBeNull()
    expect(readSurvey(unlinked, home).services).toEqual(SURVEY.services)
  })
})

it('a survey with the values of a plan is current for the description, and counts only for those values', () => {
  vi.stubEnv('FAULTLINE_DATA', newFolder())
  onTestFinished(() => void vi.unstubAllEnvs())
  const usual = { description: read().description, home: newFolder(), settings: {} }
  const changed = { ...usual, description: withEnv(usual.description, { web: { CACHE: 'on' } }) }
  const watch = (configured) =>
    saveSurvey(configured.description, usual.home, {
      ...SURVEY,
      written: writtenVersionOf(configured.description),
      configurations: configurationsWith(configured),
    })
  watch(changed)
  expect(currentSurvey(usual.description, usual.home)).not.toBeNull()
  expect([usual, changed].map(wasSurveyed)).toEqual([false, true])
  watch(usual)
  expect([usual, changed, { ...usual, settings: { cache: 'on' } }].map(wasSurveyed)).toEqual([true, true, false])
})

describe('the steps of a survey', () => {
  const seen = {
    web: { listening: [8080] },
    my_api: { listening: [3000] },
    db: { listening: [5432] },
    migrate: { isStep: true },
  }
  const wholeStepsOf = (links, atStart, sent = [{ to: 'web' }]) => {
    const all = {
      description: unlinked,
      links,
      atStart,
      sent,
      direct: [],
      services: surveyWith(seen, { links, atStart }),
    }
    return [...linkSteps(all), ...unseenSteps(all)]
  }
  const stepsOf = (...given) =>
    wholeStepsOf(...given).map(({ request, node, answer }) => `${request ?? node}: ${answer}`)

  it("don't take a health check for a request", () => {
    const linksAfter = (...lines) => {
      let links
      vi.useFakeTimers()
      const { sent } = new ConnectionCounts((report) => ({ links } = report)).connected({
        from: 'web',
        to: 'my_api',
        port: 3000,
      })
      for (const line of lines) sent(Buffer.from(`${line} HTTP/1.1\r\n\r\n`))
      vi.runAllTimers()
      vi.useRealTimers()
      return links
    }
    const atStart = linksAfter('GET /config')
    expect(stepsOf(linksAfter('GET /config', 'GET /health?full'), atStart)[0]).toContain('only health checks')
    expect(stepsOf(linksAfter('GET /config', 'GET /health', 'GET /config'), atStart)[0]).toContain('1 connection')
  })

  it('warn of depends_on without a connection only if a variable names the other service', () => {
    const warnings = wholeStepsOf([], []).flatMap(({ request, warning }) => (request ? [[request, warning]] : []))
    expect(Object.fromEntries(warnings)).toEqual({ 'web->my_api': false, 'my_api->db': true })
  })

  it('add no warning to the one that the project has no requests', () => {
    const links = [linkOf('my_api', 'db', 5432)]
    expect(stepsOf(links, links, [])).toEqual(['my_api->db: 1 connection to port 5432'])
  })

  it('show the whole key that leaves a service out', () => {
    const { description } = read('', SHOP, '{ files: ["a, b.yaml"], without: [jobs] }')
    expect(composeWithout(description, byName(description).my_api)).toBe(
      'compose: { files: ["a, b.yaml"], without: [jobs, my-api] }',
    )
  })

  it('tell a pooled connection that requests use from one that only the start has used', () => {
    const atStart = [linkOf('web', 'my_api', 3000), linkOf('my_api', 'db', 5432), linkOf('jobs', 'db', 5432)]
    expect(stepsOf([{ ...atStart[0], bytes: 99 }, ...atStart.slice(1)], atStart)).toEqual([
      'web->my_api: 1 connection to port 3000',
      expect.stringMatching(/^my_api->db: it was used at the start, but not by a request/),
      'jobs->db: 1 connection to port 5432',
      expect.stringMatching(/^my_api: .* have one address.* The name of a single replica leads to any/),
    ])
  })

  it('name depends_on without a connection, and a service without any link', () => {
    expect(stepsOf([linkOf('web', 'my_api', 3000)], []).slice(2)).toEqual([
      'my_api->db: my_api depends on db, but has not connected to it',
      'jobs: jobs has called no service, and no service can call it',
    ])
  })
})
