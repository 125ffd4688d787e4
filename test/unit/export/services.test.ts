/** Exports of plans on services: what each fault becomes, and that every difference is named. */
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { expand, inOrder } from '@shared/plan/expand'
import { chaosMeshWorkflow } from '../../../src-main/export/chaos-mesh'
import { chaosToolkitExperiment } from '../../../src-main/export/chaos-toolkit'
import { type Exported, noteLines } from '../../../src-main/export/exported'
import { newProxyTarget, parseProxyTarget } from '../../../src-main/export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../../src-main/export/target'
import { MIXED_TARGET, planOnServices } from '../../exports/services'
import { planOfContainers } from '../plan/faults/shop'

const saidOf = ({ notes }: Exported, what = 'f1'): string =>
  noteLines(notes.filter((note) => note.what === what)).join('\n')

/** @param target default: the first `target.yaml` */
function inChaosMesh(faults: string | string[], target?: string, seed = 1) {
  const plan = planOnServices(...[faults].flat())
  const exported = chaosMeshWorkflow(
    plan,
    seed,
    parseKubernetesTarget(target ?? newKubernetesTarget(plan), plan).value!,
    null,
  )
  const templates: Record<string, unknown>[] = parse(exported.files['workflow.yaml']!).spec.templates
  const objects = templates.flatMap((one) =>
    Object.entries(one).flatMap(([key, spec]) => (key.endsWith('Chaos') ? [spec] : [])),
  )
  return { ...exported, templates, objects, said: saidOf(exported) }
}

const all = (app: string, namespace = 'staging') => ({
  mode: 'all',
  selector: { namespaces: [namespace], labelSelectors: { app } },
})
const named = (...pods: string[]) => ({ mode: 'all', selector: { pods: { qa: pods } } })

it.each([
  ['lost-call, as: reset', { target: 'Request', abort: true }, /aborts the connection/],
  ['lost-answer, as: reset', { target: 'Response', abort: true }, /aborts the connection/],
  ['lost-answer, as: 504', { target: 'Response', replace: { code: 504 } }, /body still arrive/],
])('%s becomes an HTTPChaos', (fault, rule, note) => {
  const { objects, said } = inChaosMesh(`${fault}, route: POST /charges, target: pay`)
  expect(objects).toMatchObject([{ ...rule, method: 'POST', path: '/charges' }])
  expect(said).toMatch(note)
})

describe('http-error in Chaos Mesh', () => {
  it('replaces the status at the called service, and says that the call still arrives', () => {
    const { objects, said, files } = inChaosMesh('http-error, status: 429, retryAfter: 2s, target: "*->pay"')
    const replace = { code: 429, headers: { 'Retry-After': '2' } }
    expect(objects).toEqual([{ ...all('pay'), port: 8080, target: 'Response', path: '/*', replace }])
    expect(said).toMatch(/the call arrives.*\n.*already open.*\n.*probes of Kubernetes/)
    expect(said).not.toMatch(/select the caller|by the port/)
    expect(files['run.sh']).toContain(',httpchaos')
  })

  it('names the calls that get the error besides the planned ones', () => {
    expect(inChaosMesh('http-error, target: api->pay').said).toContain('all calls from web to pay get the error too')
    expect(inChaosMesh('http-error, target: web1->api').said).toContain('all calls from web to api')
    const { said, objects } = inChaosMesh('http-error, target: api')
    expect(objects).toMatchObject([all('api')])
    expect(said).toMatch(/users' requests to api.*\n.*from api to pay may get/)
  })

  it.each([
    ['POST /charges', { method: 'POST', path: '/charges' }, /exactly \/charges/],
    ['/charges/', { path: '/charges/' }, /exactly \/charges\//],
    ['/orders/:id/items', { path: '/orders/*/items' }, /several segments/],
    ['/茶/*', { path: '/%E8%8C%B6/*' }, /the call arrives/],
  ])('selects the route %s', (route, rule, note) => {
    const { objects, said } = inChaosMesh(`http-error, route: "${route}", target: pay`)
    expect(objects).toMatchObject([rule])
    expect(said).toMatch(note)
    expect(said).not.toContain('probes')
  })
})

describe('a fault on links in Chaos Mesh', () => {
  it("delays calls also on their way to a Service, and answers on their way to the caller's pods", () => {
    const { objects, templates } = inChaosMesh('latency, latency: 80ms, target: web<->api')
    const delay = { action: 'delay', delay: { latency: '80ms', jitter: '0ms' }, direction: 'to' }
    expect(objects).toEqual([
      { ...all('web'), target: all('api'), externalTargets: ['api.staging.svc'], ...delay },
      { ...all('api'), target: all('web'), ...delay },
    ])
    expect(templates).toContainEqual({ name: 'f1-fault', templateType: 'Parallel', children: ['f1--1', 'f1--2'] })
  })

  it('says that a delay towards one replica misses calls to its Service', () => {
    const { objects, said } = inChaosMesh('latency, latency: 80ms, target: api->cache2')
    expect(objects[0]).not.toHaveProperty('externalTargets')
    expect(said).toContain('calls to cache are affected only if they are addressed to its pods')
  })

  it('delays the calls of a named pod on their way to a Service', () => {
    expect(inChaosMesh('latency, latency: 80ms, target: web1<->api', MIXED_TARGET).objects).toMatchObject([
      { ...named('web-0'), externalTargets: ['api.back.svc'] },
      { target: named('web-0') },
    ])
  })

  it('on a client path says that it misses the requests, and which calls it also acts on', () => {
    const onClients = (fault: string): string => inChaosMesh(`${fault}, path: client, target: web`).said
    expect(onClients('latency, latency: 80ms')).toContain('only on the answers')
    expect(onClients('latency, latency: 80ms, stream: down')).not.toContain('answers')
    expect(onClients('partition, mode: drop')).toContain('the calls from web to api and pay')
  })

  it('cuts a service off from each of its neighbours', () => {
    const { objects, said } = inChaosMesh('partition, mode: drop, target: api')
    const cut = (other: string) => ({ ...all('api'), target: all(other), direction: 'both', action: 'partition' })
    expect(objects).toHaveLength(3)
    expect(objects).toEqual(expect.arrayContaining(['web', 'pay', 'cache'].map(cut)))
    expect(said).not.toContain('both directions')
    expect(inChaosMesh('partition, mode: stall, target: api->web').said).toMatch(/not held back.*\n.*both directions/)
  })

  it('cuts the leader off from its followers and from its callers, after a task has found it', () => {
    const { objects, templates, files } = inChaosMesh('partition, mode: drop, target: leader', MIXED_TARGET)
    const leader = { selector: { labelSelectors: { app: 'cache', 'faultline-role': 'leader' } }, direction: 'both' }
    expect(objects).toMatchObject([
      { ...leader, target: { selector: { expressionSelectors: [{ operator: 'NotIn' }] } } },
      { ...leader, target: all('api', 'back') },
    ])
    expect(templates.find(({ templateType }) => templateType === 'Task')).toMatchObject({
      conditionalBranches: [{ target: 'f1-fault' }],
    })
    expect(files['rights.yaml']).toMatch(/resourceNames:\s+- cache-0\s+- cache-1\s+- cache-2\n---/)
  })

  it('reaches a service outside Kubernetes from its caller, and says which direction is left out', () => {
    const { objects, said } = inChaosMesh('latency, latency: 80ms, target: api<->pay', MIXED_TARGET)
    expect(objects).toMatchObject([{ ...all('api', 'back'), direction: 'to', externalTargets: ['pay.example.com'] }])
    expect(said).toContain('it leaves out the direction pay->api')
  })
})

describe('a fault on pods in Chaos Mesh', () => {
  it('acts on all pods of a service, on a named one, or on one that it says is drawn', () => {
    expect(inChaosMesh('crash, target: web').objects).toEqual([{ ...all('web'), action: 'pod-failure' }])
    const chosen = inChaosMesh('crash, target: web2', MIXED_TARGET)
    expect(chosen.objects).toEqual([{ ...named('web-1'), containerNames: ['app'], action: 'pod-failure' }])
    expect(chosen.said).not.toMatch(/picks|leader/)
    const drawn = inChaosMesh('crash, target: web2')
    expect(drawn.objects).toMatchObject([{ ...all('web'), mode: 'fixed', value: '1' }])
    expect(drawn.said).toContain('Chaos Mesh picks the pods of web')
  })

  it.each(['any', '1 of all'])('acts on one pod if %s draws the only replica of a service', (target) => {
    const plan = planOnServices(`crash, target: ${target}`)
    const seed = Array.from({ length: 100 }, (_, index) => index).find(
      (one) => inOrder(plan, one)[0]!.drawn.nodes[0] === 'api',
    )!
    const withPods = MIXED_TARGET.replace('host: api,', 'host: api, pods: { api: api-0 },')
    expect(inChaosMesh(`crash, target: ${target}`, MIXED_TARGET, seed).objects).toMatchObject([
      { ...all('api', 'back'), mode: 'fixed', value: '1' },
    ])
    expect(inChaosMesh(`crash, target: ${target}`, withPods, seed).objects).toMatchObject([
      { mode: 'all', selector: { pods: { back: ['api-0'] } } },
    ])
    expect(inChaosMesh('crash, target: api', withPods, seed).objects).toMatchObject([all('api', 'back')])
  })

  it('acts on the members of a cluster as without other services', () => {
    expect(inChaosMesh('crash, target: cache', MIXED_TARGET).objects).toMatchObject([
      named('cache-0', 'cache-1', 'cache-2'),
    ])
    expect(inChaosMesh('crash, target: leader').objects).toMatchObject([
      { mode: 'one', selector: { labelSelectors: { app: 'cache', role: 'primary' } } },
    ])
  })
})

it.each<[string, RegExp, string?]>([
  ['http-error, share: 50%, target: pay', /share must be 100%/],
  ['http-error, first: 2, target: pay', /nothing like first or nth/],
  ['lost-answer, target: pay', /can only delay/],
  ['lost-answer, as: reset, statement: COMMIT, target: cache', /only on HTTP calls/],
  ['lost-call, as: reset, target: cache', /only on HTTP calls/],
  ['cut-answer, target: pay', /no such fault/],
  ['http-error, target: pay', /pay has no labels/, MIXED_TARGET],
  ['http-error, target: api', /api has no port/, MIXED_TARGET.replace('host: api, port: 80', 'host: api')],
  ['crash, target: pay', /pay has no labels/, MIXED_TARGET],
  ['latency, latency: 1s, target: pay->api', /pay has no labels/, MIXED_TARGET],
  ['partition, mode: drop, target: web1', /different pod of web/],
  ['latency, latency: 80ms, target: web1<->api', /different pod of web.*name its pods/],
  ['latency, latency: 80ms, path: client, stream: up, target: web', /no stream: up/],
  ['partition, mode: drop, target: follower', /different member/],
  ['pause, target: api', /no such fault/],
  ['dead-connections, target: api->pay', /only Faultline/],
])('Chaos Mesh does not get %s', (fault, why, target) => {
  const { faults, said } = inChaosMesh(fault, target)
  expect([faults, said]).toEqual([0, expect.stringMatching(new RegExp(`^not exported: .*${why.source}`))])
})

it.each([
  [MIXED_TARGET.replace(/ {2}api: .*\n/, ''), /api/],
  [MIXED_TARGET.replace('  pay:', '  pays:'), /pays/],
  [MIXED_TARGET.replace('host: pay.example.com', 'port: 80'), /labels/],
  [MIXED_TARGET.replace('pay.example.com', '"pay.example.com:443"'), /without a port/],
  [MIXED_TARGET.replace(', web2: web-1', ''), /web2/],
])('a target for services says what is wrong with it (%#)', (target, problem) => {
  const { value, problems } = parseKubernetesTarget(target, planOnServices('crash, target: api'))
  expect([value, problems.map(({ message }) => String(message)).join()]).toEqual([null, expect.stringMatching(problem)])
})

describe('the Chaos Toolkit', () => {
  const plan = planOnServices(
    'latency, latency: 80ms, target: pay->api',
    'crash, target: web1',
    'http-error, target: pay',
  )
  const target = newProxyTarget(plan, null)
  const exported = chaosToolkitExperiment(plan, 1, parseProxyTarget(target).value!, '', null)

  it('makes the calls of a run, on proxies that its first target names', () => {
    const { f1, f2 } = JSON.parse(exported.files['faults.json']!).faults
    expect([f1, f2].map(({ steps }) => steps[0].calls)).toEqual(
      expand(plan, 1)
        .schedule.slice(0, 2)
        .map(({ calls }) => calls),
    )
    expect(f1.steps[0].calls).toMatchObject([{ path: '/proxies/api-pay/toxics', body: { stream: 'downstream' } }])
    expect(target).toContain('#   api-pay\n')
    expect(target).not.toContain('pay-api')
  })

  it('names the file of Compose in each command, so that none acts on a project that it finds', () => {
    const { leader: _, ...commands } = parseProxyTarget(target).value!.commands
    expect(Object.values(commands)).toEqual(
      Array(5).fill(expect.stringMatching(/^docker compose -f PATH\/compose.yaml /)),
    )
  })

  it('says that there is a leader only if its probe asks for one', () => {
    const titleOf = ({ files }: Exported): string => parse(files['experiment.yaml']!)['steady-state-hypothesis'].title
    const onLeader = planOnServices('crash, target: leader')
    expect(titleOf(exported)).toBe('Toxiproxy answers')
    expect(titleOf(chaosToolkitExperiment(onLeader, 1, parseProxyTarget(target).value!, '', null))).toContain(
      'a leader',
    )
  })

  it("says that it can't answer calls, and that it doesn't apply the plan's settings", () => {
    expect(saidOf(exported, 'f3')).toMatch(/^not exported: .*cannot act on a single call/)
    expect(saidOf(exported, 'cluster.settings')).toContain('start the services with wait: 2s')
  })
})

it('unresolvable is not exported, and both exports say why', () => {
  const plan = planOfContainers('{ id: f1, at: 1s, for: 2s, fault: unresolvable, target: db }').plan!
  const mesh = chaosMeshWorkflow(plan, 1, parseKubernetesTarget(newKubernetesTarget(plan), plan).value!, null)
  const toolkit = chaosToolkitExperiment(plan, 1, parseProxyTarget(newProxyTarget(plan, null)).value!, '', null)
  expect(saidOf(mesh)).toMatch(/^not exported: .*DNSChaos/)
  expect(saidOf(toolkit)).toMatch(/^not exported: .*can’t take a name away/)
})
