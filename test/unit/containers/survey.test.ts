/** What a survey concludes from what it has seen. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { withSurvey } from '@shared/system/compose/survey'
import {
  currentSurvey,
  readSurvey,
  writtenVersionOf,
  saveSurvey,
} from '../../../src-main/engine/systems/described/loading/surveys'
import { Activity } from '../../../src-main/engine/systems/described/trial/activity'
import { linkSteps, unseenSteps } from '../../../src-main/engine/systems/described/trial/project-steps'
import { surveyOf as concluded } from '../../../src-main/engine/systems/described/trial/survey'
import { newFolder } from '../../folder'
import { byName, read, SURVEY, surveyOf } from '../system/compose/projects'

const unlinked = withSurvey(read().description, { services: {} })
const linkOf = (from, to, port, more = {}) => ({ from, to, port, isHttp: false, connections: 1, bytes: 10, ...more })

function surveyWith(seen, { links = [], atStart = [], earlier = {} } = {}) {
  const nothing = { listening: [], exposed: [], isStep: false, page: null, awaitedSteps: [] }
  const observed = Object.values(byName(unlinked, (service) => ({ service, ...nothing, ...seen[service.name] })))
  return concluded(observed, { links, atStart }, earlier)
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
})

describe('the steps of a survey', () => {
  const seen = {
    web: { listening: [8080] },
    my_api: { listening: [3000] },
    db: { listening: [5432] },
    migrate: { isStep: true },
  }
  const stepsOf = (links, atStart) => {
    const findings = { description: unlinked, links, atStart, sent: [{ to: 'web' }], direct: [] }
    const all = { ...findings, services: surveyWith(seen, { links, atStart }) }
    return [...linkSteps(all), ...unseenSteps(all)].map(({ request, node, answer }) => `${request ?? node}: ${answer}`)
  }

  it('tell a pooled connection that requests use from one that only the start has used', () => {
    const atStart = [linkOf('web', 'my_api', 3000), linkOf('my_api', 'db', 5432), linkOf('jobs', 'db', 5432)]
    expect(stepsOf([{ ...atStart[0], bytes: 99 }, ...atStart.slice(1)], atStart)).toEqual([
      'web->my_api: 1 connection to port 3000',
      expect.stringMatching(/^my_api->db: it was used at the start, but not by a request/),
      'jobs->db: 1 connection to port 5432',
    ])
  })

  it('name depends_on without a connection, and a service without any link', () => {
    expect(stepsOf([linkOf('web', 'my_api', 3000)], []).slice(1)).toEqual([
      'my_api->db: my_api depends on db, but has not connected to it',
      'jobs: jobs has called no service, and no service can call it',
    ])
  })
})
