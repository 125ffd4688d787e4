/** Guesses what the services of a draft are for: steps, workers, and the one that users talk to. */
import { serviceName } from '../descriptions/sections/services'
import { portOptionsIn } from './own-port'
import type { DraftService } from './types'

const STEP = /migrat(?:e|ions?|or)\b|\b(?:seed|seeder|init|setup)\b/
const WORKER = /\b(?:workers?|celery\w*|sidekiq|resque|clock|beat|consumer|scheduler|cron|jobs?)\b/
const WEB = /\b(?:web|www|app|api|server|backend|frontend|gateway|http|proxy|nginx)\b/
/** of mail, SSH, DNS and LDAP, of databases, caches and brokers, and of gRPC */
const OTHER_PROTOCOLS = new Set([
  22, 25, 53, 110, 143, 389, 465, 587, 993, 1025, 1433, 1521, 1883, 2181, 2525, 3306, 4222, 5432, 5672, 6379, 6432,
  7687, 9042, 9092, 11_211, 26_257, 27_017, 50_051,
])
const GRPC_SERVER = /^(?!.*\b(?:web|gateway|proxy|client|ui)\b).*\bgrpc\b/
const NOT_FOR_USERS = /mail|smtp|sql|maria|mongo|redis|postgres|memcache|\b(?:db|database|cache|queue|broker)\b/

const wordsOf = ({ name }: DraftService): string => name.toLowerCase().replaceAll('_', ' ')
const commandOf = ({ is }: DraftService): string => ('run' in is && is.run) || ''

/** Whether a service has the name of a step, such as `migrate`, and nothing to listen on. */
export const looksLikeStep = (service: DraftService): boolean =>
  !('use' in service.is) &&
  !service.hasOwnPort &&
  service.published.size === 0 &&
  STEP.test(wordsOf(service)) &&
  !namesPort(service)

/** Options and their values don't count, as in `gunicorn --workers 2 -k uvicorn.workers.UvicornWorker`. */
export const looksLikeWorker = (service: DraftService): boolean =>
  WORKER.test(wordsOf(service)) ||
  (!WEB.test(wordsOf(service)) && WORKER.test(commandOf(service).replace(/(?<!\S)-\S*(?: [^\s-]\S*)?/g, '')))

const namesPort = (service: DraftService): boolean =>
  /\$\{?PORT\b|\$\{port\}/.test(commandOf(service)) || portOptionsIn(commandOf(service)).length > 0

/**
 * Returns the programs that nothing calls and that have no port. A worker often shares its image and its variables with
 * a server, so their ports don't count for it.
 */
export function workersAmong(services: readonly DraftService[], called: ReadonlySet<DraftService>): DraftService[] {
  const programs = services.filter(({ is, isStep }) => 'run' in is && !isStep)
  const isPublished = ({ hosts, published }: DraftService): boolean => hosts.length > 0 && published.size > 0
  const mayListen = (one: DraftService): boolean => one.port !== null || one.ports.length > 0 || WEB.test(wordsOf(one))
  const workers = programs.filter(
    (one) =>
      !called.has(one) &&
      !isPublished(one) &&
      !namesPort(one) &&
      !('ready' in one.more) &&
      (looksLikeWorker(one) || !mayListen(one)),
  )
  // An application without any server is less probable than a server whose port no file names.
  const server = workers.length === programs.length ? workers.find((one) => !looksLikeWorker(one)) : undefined
  return workers.filter((one) => one !== server)
}

/** Returns the service that users most probably talk to; undefined = none seems to speak HTTP. */
export function entrance(services: readonly DraftService[]): DraftService | undefined {
  const texts = JSON.stringify(services.map(({ is, env }) => [is, env]))
  const called = new Set([
    ...(texts.match(/(?<=\$\{)\w+/g) ?? []),
    ...services.flatMap(({ calls }) => Object.keys(calls)),
  ])
  const signsOf = (service: DraftService): boolean[] => [
    'run' in service.is,
    service.name === 'web',
    commandOf(service) !== '',
    service.published.size > 0,
    !called.has(serviceName(service)),
    WEB.test(wordsOf(service)),
    Object.keys(service.calls).length > 0,
  ]
  // An earlier sign outweighs all later ones.
  const rankOf = (service: DraftService): number => signsOf(service).reduce((rank, sign) => 2 * rank + Number(sign), 0)
  return services.filter(maySpeakHttp).toSorted((one, other) => rankOf(other) - rankOf(one))[0]
}

function maySpeakHttp(service: DraftService): boolean {
  const { is, isStep, more, port, ports, published } = service
  if ('use' in is || isStep || more['port'] === 'none') return false
  const main = port ?? ports[0] ?? [...published.values()][0]
  if ((main !== undefined && OTHER_PROTOCOLS.has(main)) || GRPC_SERVER.test(wordsOf(service))) return false
  return 'run' in is || (is.at !== null && !NOT_FOR_USERS.test(`${wordsOf(service)} ${service.image ?? ''}`))
}
