/** Reads descriptions whose compose project is given in the form that `compose config` prints. */
import { servicesIn } from '@shared/descriptions/compose/found'
import { ProjectSecrets } from '@shared/descriptions/compose/secrets'
import { servicesAndSteps } from '@shared/descriptions/description'
import { parseDescription } from '@shared/descriptions/parse'
import { withOwnParts } from '@shared/descriptions/sections/parts'
import { shippedParts } from '../../../../src-main/applications/loading/read-system'

export const published = (target) => [{ target, published: String(target), protocol: 'tcp' }]
export const dependsOn = (...names) => Object.fromEntries(names.map((name) => [name, { condition: 'service_started' }]))

export const SHOP = {
  web: { image: 'shop', ports: published(8080), depends_on: dependsOn('my-api'), environment: { TIMEOUT_MS: '500' } },
  'my-api': {
    image: 'shop',
    expose: ['9229', '3000'],
    depends_on: { ...dependsOn('db'), migrate: { condition: 'service_completed_successfully' } },
    environment: { DB: 'postgres://shop:hunter2hunter2@db:5432/shop', GREETING: 'Hello ${name}' },
    deploy: { replicas: 2 },
  },
  db: { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'hunter2hunter2' } },
  migrate: { image: 'shop', depends_on: dependsOn('db') },
  jobs: { image: 'shop' },
}

export function partsWith(services = SHOP) {
  const entries = Object.entries(services).map(([key, own]) => [key, { networks: { default: null }, ...own }])
  const resolved = { name: 'shop', services: Object.fromEntries(entries) }
  const found = servicesIn(resolved, new ProjectSecrets(resolved))
  const project = ({ files }) => ({ project: { name: 'shop', files, version: 'v1', services: found } })
  return withOwnParts(shippedParts, () => null, project)
}

/** @param more the lines after `compose` */
export function read(more = '', services = SHOP, compose = './compose.yaml') {
  const { description, problems } = parseDescription(`system: 1\ncompose: ${compose}\n${more}`, partsWith(services))
  return { description, problems: problems.map(({ message, suggestion }) => [`${message}`, suggestion]) }
}

export const byName = (description, pick = (service) => service) =>
  Object.fromEntries(servicesAndSteps(description).map((service) => [service.name, pick(service)]))

export const callsOf = (description) => byName(description, ({ calls }) => calls.map(({ to }) => to))

const NOTHING = { ports: [], mainPort: null, speaks: 'tcp', isStep: false, calls: [], page: null }

export const surveyOf = (services) => ({
  version: 'v1',
  services: Object.fromEntries(Object.entries(services).map(([name, found]) => [name, { ...NOTHING, ...found }])),
})

export const SURVEY = surveyOf({
  web: { ports: [8080], mainPort: 8080, speaks: 'http', calls: ['my_api'], page: '/shop' },
  my_api: { ports: [3000, 9100], mainPort: 3000, speaks: 'http', calls: ['db'] },
  db: { ports: [5432], mainPort: 5432 },
  migrate: { isStep: true, calls: ['db'] },
  jobs: { calls: ['db'] },
})
