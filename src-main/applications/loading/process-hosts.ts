/** Lists the hosts that the local processes of a description are told about. Unlike containers, they can reach any of them. */
import { basename, resolve } from 'node:path'
import { message } from '@shared/languages/message'
import { isApplication, isContainer, type Service, servicesAndSteps } from '@shared/descriptions/description'
import { expansionLimit, lookupIn, parseEnvFile } from '@shared/descriptions/compose/interpolation'
import type { DisclosedItem, Disclosure } from '@shared/descriptions/disclosure'
import { hostsIn, hostText, isLocal, type WrittenHost } from '@shared/descriptions/texts/hosts'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import { visible } from '@shared/visible'
import { textOrNothing, WRITTEN_BYTES_MAX } from '../../files/read'

const say = message.egress.disclosure

/** Frameworks load these from the folder in which they run. */
const ENV_FILES = ['.env', '.env.local', '.env.development', '.env.development.local']
const NAMED_ENV_FILE = /[^\s='"]*\.env(?:\.[\w.]+)?(?![^\s'"])/g
/** The shell has many addresses of web sites and proxies, which no load changes. */
const SERVER_URL = /^(?!https?:|socks|git|ssh:)[a-z][\w+:]*:\/\//

type Texts = [place: string, text: string][]

/** @param shown what the question lists of the commands, variables and files that are no container's */
export function hostsOfProcesses({ description, home }: Configured, shown: Disclosure): DisclosedItem[] {
  const services = servicesAndSteps(description)
  const own = services.filter(
    (service) => isApplication(service) && !isContainer(service) && !(service.part ?? service.at ?? service.canned),
  )
  const isOfContainer = (name: string): boolean =>
    services.some((service) => isContainer(service) && name.startsWith(`${service.name} `))
  const written = shown
    .filter(({ section }) => ['commands', 'env', 'values', 'files'].includes(section))
    .flatMap(({ items }) => items.filter(({ name }) => !isOfContainer(name)))
    .flatMap(({ name, text, lines }) => [
      ...itemsOf([[name, text]], (host) => !isLocal(host.name)),
      ...itemsOf([[name, lines?.join('\n') ?? '']], (host) => !isLocal(host.name) && !host.isBare),
    ])
  const used = usedVariables(own.length > 0 ? own : services.length > 0 ? [] : description)
  const shell = Object.entries(process.env as Record<string, string>).filter(
    ([name, text]) => used.includes(name) || (SERVER_URL.test(text) && own.some((service) => !sets(service, name))),
  )
  const unwritten = [
    ...own.flatMap((service) => envFilesOf(service, home)),
    ...shell.map(([name, text]): Texts[number] => [`$${name}`, text]),
  ]
  // The links of the lab are on this computer too, but only the description knows their ports.
  return [...written, ...itemsOf(unwritten, ({ name, isBare }) => !isLocal(name) || !(isBare || name === '0.0.0.0'))]
}

const sets = ({ description }: Service, variable: string): boolean => Object.hasOwn(description.env, variable)

const itemsOf = (texts: Texts, counts: (host: WrittenHost) => boolean): DisclosedItem[] =>
  texts.flatMap(([place, text]) =>
    hostsIn(place.split(/[ $]/).at(-1)!, text)
      .filter(counts)
      .map((host) => ({
        name: visible(place),
        text: visible(hostText(host)),
        note: isLocal(host.name) ? say.thisComputer : say.outside,
      })),
  )

/** Returns the variables in a service's env files. Those that the description sets take precedence in the usual loaders. */
function envFilesOf(service: Service, home: string): Texts {
  const commands = Object.values(service.description.run).flatMap(({ own, others }) => [...Object.values(own), others])
  const files = new Set([...ENV_FILES, ...(commands.join(' ').match(NAMED_ENV_FILE) ?? [])])
  return [...files].flatMap((file) =>
    Object.entries(variablesAt(resolve(home, service.cwd, file)))
      .filter(([name]) => !sets(service, name))
      .map(([name, text]): Texts[number] => [`${service.name} ${basename(file)} ${name}`, text]),
  )
}

function variablesAt(file: string): Record<string, string> {
  try {
    const count = expansionLimit(file)
    const text = textOrNothing(file, WRITTEN_BYTES_MAX)
    return parseEnvFile(text, (earlier) => lookupIn([earlier], () => undefined, count))
  } catch {
    return {} // it is a folder, such as Python's virtual environment, or it can't be read
  }
}
