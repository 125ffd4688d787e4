/** A compose project in the canonical form of `compose config`. Its texts are literal: a `$` is one `$`. */

export interface ResolvedProject {
  name: string
  services: Record<string, ResolvedService>
  networks?: Record<string, ResolvedNetwork>
  volumes?: Record<string, ResolvedVolume>
  configs?: Record<string, ResolvedFile>
  secrets?: Record<string, ResolvedFile>
  [key: string]: unknown
}

/** The keys that Faultline reads. `isolation.ts` lists all of them. */
export interface ResolvedService {
  image?: string
  build?: { labels?: Record<string, string>; additional_contexts?: Record<string, string>; [key: string]: unknown }
  platform?: string
  pull_policy?: string
  user?: string
  /** null = the variable has no value */
  environment?: Record<string, string | null>
  labels?: Record<string, string>
  ports?: { protocol?: string }[]
  container_name?: string
  hostname?: string
  domainname?: string
  networks?: Record<string, { aliases?: string[]; priority?: number } | null>
  network_mode?: string
  /** `KEY` or `KEY:ALIAS` */
  links?: string[]
  external_links?: string[]
  /** `NAME=ADDRESS`; older versions of Compose print `NAME:ADDRESS`, or a map */
  extra_hosts?: string[] | Record<string, string | string[]>
  ipc?: string
  pid?: string
  volumes?: ResolvedMount[]
  /** `KEY`, `KEY:ro` or `container:NAME` */
  volumes_from?: string[]
  tmpfs?: string | string[]
  configs?: FileUse[]
  secrets?: FileUse[]
  depends_on?: Record<string, { condition?: string }>
  restart?: string
  scale?: number
  deploy?: {
    replicas?: number
    resources?: object
    restart_policy?: { condition?: string; max_attempts?: number }
  }
  post_start?: Hook[]
  pre_stop?: Hook[]
  [key: string]: unknown
}

export interface ResolvedMount {
  type: string
  /** an absolute path for a bind, and a key for a volume; absent for a volume without a name */
  source?: string
  target: string
  read_only?: boolean
  bind?: { selinux?: string; create_host_path?: boolean; [key: string]: unknown }
  volume?: { nocopy?: boolean; subpath?: string }
}

export interface ResolvedNetwork {
  name?: string
  external?: boolean
  internal?: boolean
  driver?: string
  driver_opts?: Record<string, string>
}

export interface ResolvedVolume {
  name?: string
  external?: boolean
  driver?: string
  driver_opts?: Record<string, string>
}

/** A config or a secret. It comes from a file, from a variable of the project, or from its `content`. */
export interface ResolvedFile {
  file?: string
  environment?: string
  content?: string
}

/** A config or a secret in a service. */
export interface FileUse {
  source: string
  target?: string
  uid?: string
  gid?: string
  /** as a text, it is octal */
  mode?: string | number
}

/** A command that runs in a container after its start, or before its stop. */
export interface Hook {
  command: string[]
  user?: string
  privileged?: boolean
  working_dir?: string
  environment?: Record<string, string | null>
}
