/**
 * Decides for each key of a compose service what the lab does with it, so that the lab's containers stay apart from the
 * user's. The lab's project, the refusals and the trust question all follow this one list.
 */
import type { Hook, ResolvedMount, ResolvedService } from './resolved'

/**
 * - `kept`: it acts only inside the container.
 * - `asked`: it is kept and gives access to the host, so the trust question names it.
 * - `replaced`: the lab does the same with names, networks and data of its own.
 * - `dropped`: the container works without it.
 * - `refused`: the lab can't run the service with it.
 */
export type Treatment = 'kept' | 'asked' | 'replaced' | 'dropped' | 'refused'

type Rule = Treatment | ((value: unknown) => Treatment)

const all = (treatment: Treatment, keys: string): Record<string, Treatment> =>
  Object.fromEntries(keys.split(' ').map((key) => [key, treatment]))

/** `mounts.ts` knows what to do with these. */
export const MOUNT_TYPES = ['bind', 'volume', 'tmpfs', 'image']

const RULES: Record<string, Rule> = {
  ...all('kept', 'command entrypoint working_dir user group_add init tty stdin_open read_only platform isolation'),
  ...all('kept', 'healthcheck stop_signal stop_grace_period expose dns dns_opt dns_search domainname'),
  ...all('kept', 'cap_drop sysctls ulimits tmpfs shm_size storage_opt blkio_config pids_limit'),
  ...all('kept', 'cpus cpuset cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares'),
  ...all('kept', 'mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj'),
  ...all('asked', 'privileged cap_add devices device_cgroup_rules gpus runtime userns_mode uts extra_hosts'),
  ...all('replaced', 'image build pull_policy environment labels logging networks hostname container_name links'),
  ...all('replaced', 'configs secrets ports depends_on restart scale deploy'),
  // Compose has already applied these.
  ...all('dropped', 'profiles extends env_file label_file'),
  // These would join what the user has running, or take its addresses. Podman takes options from annotations.
  ...all('dropped', 'external_links mac_address cgroup_parent volume_driver annotations'),
  ...all('dropped', 'develop attach pull_refresh_after credential_spec'),
  // Compose would run a program on the host, start a container without our label, or hand over the user's logins.
  ...all('refused', 'provider models pre_start use_api_socket'),
  cgroup: namespace,
  ipc: namespace,
  pid: namespace,
  network_mode: networkMode,
  volumes_from: (value) => (listOf(value).some((one) => String(one).startsWith('container:')) ? 'refused' : 'replaced'),
  security_opt: (value) =>
    listOf(value).every((one) => String(one).startsWith('no-new-privileges')) ? 'kept' : 'asked',
  volumes: (value) =>
    listOf(value).every((one) => MOUNT_TYPES.includes((one as ResolvedMount).type)) ? 'replaced' : 'refused',
  post_start: hooks,
  pre_stop: hooks,
}

/** `container:NAME` is a container of the user, and `service:NAME` gets the name of the lab's container. */
function namespace(value: unknown): Treatment {
  const [mode] = String(value).split(':')
  if (mode === 'host') return 'asked'
  if (mode === 'service') return 'replaced'
  return mode === 'none' || mode === 'private' || mode === 'shareable' ? 'kept' : 'refused'
}

/** On the host's network, a service would take the user's ports, and its calls would pass no link. */
function networkMode(value: unknown): Treatment {
  if (value === 'bridge' || value === 'default') return 'replaced'
  return value === 'host' ? 'refused' : namespace(value)
}

function hooks(value: unknown): Treatment {
  return listOf(value).some((hook) => (hook as Hook).privileged) ? 'asked' : 'kept'
}

function listOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : []
}

/** Returns the keys of a service that get this treatment, with their values. A key that we don't know is refused. */
export const keysThatAre = (treatment: Treatment, service: ResolvedService): [key: string, value: unknown][] =>
  Object.entries(service).filter(([key, value]) => treatmentOf(key, value) === treatment)

export const isKnownKey = (key: string): boolean => Object.hasOwn(RULES, key)

function treatmentOf(key: string, value: unknown): Treatment {
  if (key.startsWith('x-') || value === null || value === undefined) return 'dropped'
  const rule = isKnownKey(key) ? RULES[key]! : 'refused'
  if (value === false) return rule === 'kept' ? rule : 'dropped' // `init: false` overrides the engine's default
  return typeof rule === 'function' ? rule(value) : rule
}

/** Returns the keys of the services whose namespaces or volumes a service shares. They have to be containers too. */
export function sharedServicesOf({ network_mode, ipc, pid, volumes_from = [] }: ResolvedService): string[] {
  const owners = [network_mode, ipc, pid].flatMap((mode) => sharedServiceKey(mode) ?? [])
  return [...new Set([...owners, ...volumes_from.flatMap((entry) => /^(?!container:)[^:]+/.exec(entry) ?? [])])]
}

/** Returns the key in `service:KEY`; null = the mode names no service. */
export const sharedServiceKey = (mode: string | undefined): string | null =>
  /^service:(.+)$/.exec(mode ?? '')?.[1] ?? null
