/**
 * A service with the engine's socket sees all containers, not only the lab's. A proxy such as Traefik would send the load
 * to the user's containers, and the user's proxy would send real requests to the lab's. So such a project runs only alone.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Mounts, reachesEngine } from '@shared/descriptions/compose/mounts'
import type { ResolvedService } from '@shared/descriptions/compose/resolved'
import { z } from 'zod'
import type { Engine } from '../../lab/containers/engine'
import type { UserProject } from './user-project'

const say = message.labProject

/** The proxies that take their routes from the labels of all containers. */
const PROXIES = [
  { image: /traefik/, label: /^traefik\.(?!enable=false$)/i },
  { image: /caddy-docker-proxy/, label: /^caddy[._=]/ },
]

const running = z.object({
  Names: z.array(z.string()),
  Image: z.string(),
  Labels: z.record(z.string(), z.string()).nullish(),
})

/** @throws FaultlineError `busy` if the project has the engine's socket, and containers run that it would mix with */
export async function refuseNeighbours(engine: Engine, user: UserProject, mounts: Mounts): Promise<void> {
  if (!reachesEngine(mounts)) return
  const names = neighboursOf(user, await engine.call('GET', '/containers/json', { schema: z.array(running) }))
  if (names.length > 0) throw new FaultlineError('busy', say.notAlone(names), say.stopNeighbours(names))
}

/** Returns the names of the user's own copy of the project, and of the containers that use the same kind of proxy. */
export function neighboursOf(
  { project, keys }: Pick<UserProject, 'project' | 'keys'>,
  containers: readonly z.infer<typeof running>[],
): string[] {
  const proxies = keys.flatMap((key) => proxiesOf(project.services[key]!))
  return containers
    .filter(
      ({ Image, Labels }) =>
        Labels?.['com.docker.compose.project'] === project.name ||
        proxiesOf({ image: Image, labels: Labels ?? {} }).some((proxy) => proxies.includes(proxy)),
    )
    .map(({ Names }) => Names[0]!.replace(/^\//, ''))
    .toSorted()
}

const proxiesOf = ({ image = '', labels = {} }: ResolvedService) =>
  PROXIES.filter(
    (proxy) => proxy.image.test(image) || Object.entries(labels).some((pair) => proxy.label.test(pair.join('='))),
  )
