/**
 * Lists what the containers of a compose project run, what they get in place of the user's data, and what they can reach
 * on this computer. It follows the same decisions as the lab's project, and shows no secret.
 */
import { dirname, resolve } from 'node:path'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { keysThatAre } from '@shared/descriptions/compose/isolation'
import { contains, type HostFiles, type Mount, type Mounts } from '@shared/descriptions/compose/mounts'
import { networkKeysOf } from '@shared/descriptions/compose/networks'
import { allowedHosts, isAllowed, isThisComputer, outsideHostsOf } from '@shared/descriptions/compose/outside-hosts'
import type { ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import { isRemote } from '@shared/descriptions/compose/paths'
import type { DisclosedItem, Disclosure } from '@shared/descriptions/disclosure'
import { quotedWord } from '@shared/descriptions/texts/command'
import { type Host as OutsideHost, hostText } from '@shared/descriptions/texts/hosts'
import { isFields } from '@shared/text'
import { visible, visibleLines } from '@shared/visible'
import { LAB_IMAGE } from '../../lab/containers/engine'
import { type ImagePlan, planImages } from '../compose/image-plan'
import type { UserProject } from '../compose/user-project'

const say = message.composed.disclosure
const ofHosts = message.egress.disclosure

/** With these, a container can get at everything on the computer. */
const UNCONFINED = /^(?:privileged|devices|device_cgroup_rules|pid|post_start|pre_stop)$/
const UNCONFINED_CAPABILITY = /^(?:CAP_)?(?:ALL|SYS_ADMIN|SYS_MODULE|SYS_RAWIO|DAC_READ_SEARCH)$/i
/** The keys of `build` that give its steps more than their context. */
const BUILD_ACCESS = ['ssh', 'secrets', 'network', 'extra_hosts', 'entitlements', 'privileged', 'additional_contexts']
const LAB_CONTAINERS = { name: 'Faultline', text: LAB_IMAGE, note: say.standIns }

export type DisclosedProject = Omit<UserProject, 'files' | 'profiles'> &
  Pick<HostFiles, 'lookAt'> & { mounts: Mounts; allow?: readonly string[] | undefined }

export function disclosureOfProject(disclosed: DisclosedProject): Disclosure {
  const { project, keys, mounts, secrets, lookAt } = disclosed
  const withTarget = (item: DisclosedItem): DisclosedItem => {
    const { path } = lookAt(item.text)
    return path === item.text ? item : { ...item, text: `${item.text} → ${path}` }
  }
  const allowed = allowedHosts(disclosed.allow)
  const masked = secrets.without(project) as ResolvedProject
  const images = planImages(masked, keys, { repository: '', labels: {} })
  const sections: Disclosure = [
    {
      section: 'containers',
      items: [...containerItems(masked, keys, images), ...(keys.length > 0 ? [LAB_CONTAINERS] : [])],
    },
    {
      section: 'data',
      items: merged([...copyItems(mounts), ...volumeItems(mounts), ...keys.flatMap((key) => outerItems(masked, key))]),
    },
    {
      section: 'host',
      items: merged([
        ...keys.flatMap((key) => mounts.services[key]!.flatMap((mount) => mountItems(key, mount, withTarget))),
        ...keys.flatMap((key) => [
          ...fileItems(masked, key).map(withTarget),
          ...settingItems(key, masked.services[key]!, allowed === null),
        ]),
        ...Object.entries(images.built).flatMap(([key, { build }]) => buildAccessItems(masked, key, build!)),
        ...shellItems(disclosed),
        ...envFileItems(disclosed).map(withTarget),
        ...(keys.length > 0 ? outsideItems(project, keys, allowed) : []),
      ]),
    },
  ]
  const shown = (text: string): string => visible(secrets.shown(text))
  return sections.map(({ section, items }) => ({
    section,
    items: items.map((item) => ({ ...item, name: shown(item.name), text: shown(item.text) })),
  }))
}

/** Returns what the containers may reach, and the outside hosts that the project names. @param allowed null = all */
function outsideItems(project: ResolvedProject, keys: string[], allowed: OutsideHost[] | null): DisclosedItem[] {
  const noteOn = (host: OutsideHost): Message => {
    const [reached, stopped] = isThisComputer(host.name)
      ? [ofHosts.thisComputer, ofHosts.stoppedHere]
      : [ofHosts.outside, ofHosts.stopped]
    return isAllowed(host, allowed) ? reached : stopped
  }
  return [
    { name: project.name, text: '', note: allowed ? ofHosts.closed : ofHosts.open },
    ...(allowed ?? []).map((host) => ({ name: 'allow', text: hostText(host), note: ofHosts.allowed })),
    ...outsideHostsOf(project, keys).map((host) => ({
      name: `${host.key} ${host.place}`,
      text: hostText(host),
      note: noteOn(host),
    })),
  ]
}

const shellItems = ({ shellVariables: names }: DisclosedProject): DisclosedItem[] =>
  names.length === 0 ? [] : [{ name: 'environment', text: names.join(', '), note: say.ofShell }]

const envFileItems = ({ envFiles, folder, lookAt }: DisclosedProject): DisclosedItem[] =>
  envFiles
    .filter((path) => !contains(lookAt(folder).path, lookAt(path).path))
    .map((text) => ({ name: 'env_file', text, note: say.outsideEnvFile }))

/** A service that is left out is still built if a container needs its image. */
function containerItems(
  project: ResolvedProject,
  keys: readonly string[],
  { names, built }: ImagePlan,
): DisclosedItem[] {
  return [...new Set([...keys, ...Object.keys(built)])].flatMap((key) => {
    const service = project.services[key]!
    const commands = keys.includes(key) ? commandItems(key, service) : []
    if (Object.hasOwn(built, key)) return [buildItem(key, built[key]!.build!), ...commands]
    const builder = Object.keys(built).find((other) => built[other]!.image === names[key])
    return [{ name: `${key} image`, text: service.image!, ...(builder && { note: say.builtBy(builder) }) }, ...commands]
  })
}

function buildItem(key: string, build: NonNullable<ResolvedService['build']>): DisclosedItem {
  const { context, dockerfile = 'Dockerfile', dockerfile_inline: inline } = build as Record<string, string | undefined>
  const [name, note] = [`${key} build`, say.context(visible(context!))]
  if (inline) return { name, text: '', lines: visibleLines(inline), note }
  const file = isRemote(context!) ? dockerfile : resolve(context!, dockerfile)
  return { name, text: file, ...(dirname(file) !== context && { note }) }
}

function commandItems(key: string, service: ResolvedService): DisclosedItem[] {
  const { entrypoint, command, healthcheck, post_start: afterStart = [], pre_stop: beforeStop = [] } = service
  const [form, ...check] = isFields(healthcheck) && Array.isArray(healthcheck['test']) ? healthcheck['test'] : []
  const lineOf = (words: unknown): string => (Array.isArray(words) ? words.map(quotedWord).join(' ') : '')
  const lines = [
    ['entrypoint', lineOf(entrypoint)],
    ['command', lineOf(command)],
    ['healthcheck', form === 'CMD-SHELL' ? check.join(' ') : lineOf(check)],
    ...afterStart.map((hook) => ['post_start', lineOf(hook.command)]),
    ...beforeStop.map((hook) => ['pre_stop', lineOf(hook.command)]),
  ]
  return lines.flatMap(([name, text]) => (text ? { name: `${key} ${name}`, text } : []))
}

function copyItems({ services, copies }: Mounts): DisclosedItem[] {
  return copies.flatMap((copy) => {
    const name = Object.keys(services)
      .filter((key) => services[key]!.some((mount) => mount.kind === 'copy' && mount.copy === copy))
      .join(', ')
    if (copy.kind === 'missing' || copy.empty.includes('.')) return { name, text: copy.path, note: say.emptyFolder }
    return {
      name,
      text: copy.path,
      note: copy.empty.length > 0 ? say.copiedWithout(copy.empty.map(visible)) : say.copied,
    }
  })
}

function volumeItems({ services }: Mounts): DisclosedItem[] {
  const keys = Object.values(services).flatMap((own) =>
    own.flatMap((mount) => (mount.kind === 'volume' ? mount.key : [])),
  )
  return keys.length === 0 ? [] : [{ name: 'volumes', text: [...new Set(keys)].join(', '), note: say.emptyVolumes }]
}

/** Returns the networks and containers of the user that a service doesn't reach in the lab. */
function outerItems(project: ResolvedProject, key: string): DisclosedItem[] {
  const item = (note: Message) => (text: string) => ({ name: key, text, note })
  const outer = networkKeysOf(project, key).filter((network) => {
    const { external, driver = 'bridge' } = project.networks?.[network] ?? {}
    return external || driver !== 'bridge'
  })
  return [...outer.map(item(say.ownNetwork)), ...(project.services[key]!.external_links ?? []).map(item(say.notLinked))]
}

function mountItems(name: string, mount: Mount, withTarget: (item: DisclosedItem) => DisclosedItem): DisclosedItem[] {
  if (mount.kind === 'external') return [{ name, text: mount.name, note: say.readsVolume }]
  if (mount.kind !== 'host') return []
  const { source, read_only: isReadOnly } = mount.written
  const notes = {
    'read-only': say.reads,
    engine: say.engine,
    special: say.socket,
    system: isReadOnly ? say.readsSystem : say.writesSystem,
  }
  return [withTarget({ name, text: source!, note: notes[mount.reason] })]
}

const fileItems = (project: ResolvedProject, name: string): DisclosedItem[] =>
  (['configs', 'secrets'] as const).flatMap((kind) =>
    (project.services[name]![kind] ?? []).flatMap(({ source }) => {
      const text = project[kind]?.[source]?.file
      return text === undefined ? [] : { name, text, note: say.reads }
    }),
  )

function settingItems(name: string, service: ResolvedService, isOpen: boolean): DisclosedItem[] {
  const { reservations } = (service.deploy?.resources ?? {}) as { reservations?: { devices?: unknown } }
  const reserved = reservations?.devices
    ? [['deploy.resources.reservations.devices', reservations.devices] as const]
    : []
  return [...keysThatAre('asked', service), ...reserved].map(([key, value]) => {
    const hasUnconfinedCapability =
      key === 'cap_add' && (value as string[]).some((one) => UNCONFINED_CAPABILITY.test(one))
    const note =
      key === 'extra_hosts'
        ? (isOpen ? say : ofHosts).extraHosts
        : hasUnconfinedCapability || UNCONFINED.test(key)
          ? say.unconfined
          : say.wider
    return { name, text: `${key}: ${textOf(value)}`, note }
  })
}

function buildAccessItems(project: ResolvedProject, key: string, build: Record<string, unknown>): DisclosedItem[] {
  const sourceOf = ({ source }: { source: string }): string => {
    const { file, environment } = project.secrets?.[source] ?? {}
    return file ?? environment ?? source
  }
  return BUILD_ACCESS.filter((name) => build[name] && !['none', 'default'].includes(build[name] as string)).map(
    (name) => {
      const value = name === 'secrets' ? (build[name] as { source: string }[]).map(sourceOf) : build[name]
      return { name: `${key} build`, text: `${name}: ${textOf(value)}`, note: say.buildAccess }
    },
  )
}

const textOf = (value: unknown): string =>
  Array.isArray(value) ? value.map(textOf).join(', ') : typeof value === 'string' ? value : JSON.stringify(value)

/** Makes one item of those that differ only in their names. */
const merged = (items: readonly DisclosedItem[]): DisclosedItem[] =>
  [...Map.groupBy(items, ({ text, note }) => `${text}\0${note}`).values()].map((same) => ({
    ...same[0]!,
    name: [...new Set(same.map(({ name }) => name))].join(', '),
  }))
