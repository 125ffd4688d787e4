import { describe, expect, test } from 'vitest'
import { capabilitiesOf } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import { outlineOfSystem, outlineText } from '@shared/plan/sections/services'
import { withSurvey } from '@shared/descriptions/compose/survey'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { published, read, SHOP, SURVEY } from './projects'

const WEB = { image: 'shop', ports: published(80) }
const WITHOUT = '{ files: [compose.yaml], without: [side-car] }'

describe('a service that the lab cannot run', () => {
  test.each([
    [{ network_mode: 'host' }, 'has network_mode: host'],
    [{ network_mode: 'container:vpn' }, '(network_mode: container:vpn)'],
    [{ pid: 'container:db' }, '(pid: container:db)'],
    [{ volumes_from: ['container:data:ro'] }, '(volumes_from: container:data:ro)'],
    [{ volumes: [{ type: 'cluster', source: 'a', target: '/a' }] }, 'a mount of the type cluster'],
    [{ provider: { type: 'cloud', options: { token: 'tr0ub4dor' } } }, 'has a provider'],
    [{ models: { llm: null } }, 'Docker Model Runner'],
    [{ pre_start: [{ command: ['x'] }] }, 'has pre_start'],
    [{ use_api_socket: true }, 'registry logins'],
    [{ of_tomorrow: 'tr0ub4dor' }, 'has the key of_tomorrow'],
  ])('is refused with two remedies that work: %j', (keys, reason) => {
    const services = { web: WEB, 'side-car': { image: 'x', ...keys } }
    const [[sentence], ...more] = read('', services).problems
    expect(more).toEqual([])
    for (const part of [reason, 'without: [side-car]', 'services: { side_car: { run: COMMAND } }'])
      expect(sentence).toContain(part)
    expect(sentence).not.toContain('tr0ub4dor')
    expect(read('', services, WITHOUT).problems).toEqual([])
    expect(read('services: { side_car: { run: x, port: none } }', services).problems).toEqual([])
  })

  test('is one that shares the network of a service that is no container', () => {
    const services = { web: { ...WEB, network_mode: 'service:side-car' }, 'side-car': { image: 'x' } }
    expect(read('', services).problems).toEqual([])
    expect(read('', services, WITHOUT).problems).toEqual([[expect.stringContaining('volumes of side-car'), null]])
  })

  test('has too many replicas, unless the description gives it fewer', () => {
    const services = { web: { ...WEB, deploy: { replicas: 12 } } }
    expect(read('', services).problems).toEqual([[expect.stringContaining('{ web: { replicas: 9 } }'), null]])
    expect(read('services: { web: { replicas: 9 } }', services).problems).toEqual([])
  })

  test('is not one that is privileged, or has links to other containers', () => {
    expect(read('', { web: { ...WEB, privileged: true, pid: 'host', external_links: ['db'] } }).problems).toEqual([])
  })
})

test('a project with too many services is refused, and those without replicas do not count', () => {
  const many = (more) =>
    Object.fromEntries(Array.from({ length: 31 }, (_, i) => [`s${i}x`, { ...WEB, ...(i === 0 && more) }]))
  expect(read('', many({})).problems).toEqual([[expect.stringContaining('starts 31 services'), null]])
  expect(read('', many({ scale: 0 })).problems).toEqual([])
})

describe('a plan', () => {
  const MIXED = 'services: { cache: { use: valkey } }'
  const textOf = (fault, more = '') =>
    `faultline: 1\ntitle: t\ncluster: { system: ./system.yaml${more} }\nload: { rate: 20/s }\ntimeline:\n  - { id: a, at: 1s, for: 2s, ${fault} }\n`
  const errorsOf = (text, systems) =>
    parsePlan(text, systems).problems.flatMap(({ severity, message }) => (severity === 'error' ? `${message}` : []))

  test('may name any possible link before a survey, and only those that were found after it', () => {
    const { description } = read()
    const text = textOf('fault: latency, latency: 50ms, target: web->db')
    expect(errorsOf(text, () => ({ description }))).toEqual([])
    expect(errorsOf(text, () => ({ description: withSurvey(description, SURVEY) }))).toHaveLength(1)
  })

  test.each([
    ['', 'fault: power-cut, target: db', 'all services are containers'],
    [MIXED, 'fault: power-cut, target: db', 'db is a container. The engine keeps its data'],
    [MIXED, 'fault: crash, disk: empty, target: db', 'keeps its volumes'],
    [MIXED, 'fault: pause, process: postgres, target: db', 'all of its processes'],
  ])('cannot reach into a container, also when it is stored: %s %s', (more, fault, reason) => {
    const description = withSurvey(read(more).description, SURVEY)
    const stored = textOf(fault, `, outline: ${outlineText(outlineOfSystem(description))}`)
    expect(errorsOf(textOf(fault), () => ({ description }))).toEqual([expect.stringContaining(reason)])
    expect(errorsOf(stored, noDescriptions)).toEqual([expect.stringContaining(reason)])
  })

  test.each([
    ['api.stripe.com', [expect.stringContaining('db also has the name api.stripe.com')]],
    ['db.example', []],
    ['sql', []],
  ])('takes a name away only if no real host can have it: %s', (alias, errors) => {
    const services = { ...SHOP, db: { ...SHOP.db, networks: { default: { aliases: [alias] } } } }
    const description = withSurvey(read('', services).description, SURVEY)
    expect(errorsOf(textOf('fault: unresolvable, target: db'), () => ({ description }))).toEqual(errors)
  })

  test('can cut the power of a part beside containers, and menus offer that only then', () => {
    const planOf = (more, fault) =>
      parsePlan(textOf(fault), () => ({ description: withSurvey(read(more).description, SURVEY) })).plan
    expect(capabilitiesOf(planOf(MIXED, 'fault: power-cut, target: cache'))).toContain('node-folders')
    expect(capabilitiesOf(planOf('', 'fault: crash, target: db'))).not.toContain('node-folders')
  })
})
