/** Reads the processes of a Procfile, with the variables of the `.env` beside it. */
import { message } from '../../languages/message'
import { programOf } from '../texts/command'
import { commandFrom } from './commands'
import { type KnownPart, partKnownAs } from './known-parts'
import { type DraftService, draftService, type DraftSource } from './types'
import { variablesIn } from './variables'

const say = message.drafts.doubts

const PROCESS = /^\s*([\w-]+):\s*(\S.*)$/
/** foreman and honcho give the first process this `PORT`, and each further one 100 more. */
const FIRST_PORT = 5_000
const PORT_STEP = 100

/** Returns null if the text is no Procfile. */
export function servicesOfProcfile(source: DraftSource, parts: readonly KnownPart[]): DraftService[] | null {
  const lines = source.text.split(/\r?\n/).filter((line) => !/^\s*(?:#|$)/.test(line))
  const processes = lines.map((line) => PROCESS.exec(line)).filter((found) => found !== null)
  if (processes.length === 0 || processes.length < lines.length) return null
  const { PORT: first, ...common } = variablesIn(source.read('.env')) // each process gets a port of its own
  const dialled = new Set(
    [source.text, ...Object.values(common)]
      .join('\n')
      .match(/(?<=:)\d+/g)
      ?.map(Number),
  )
  const release = processes.find(([, name]) => name === 'release')
  return processes
    .filter((one) => one !== release)
    .map((found, index) => {
      const [, name, line] = found
      const { run, env } = commandFrom(line!, common)
      const written = commandFrom(line!).run // a port in `.env` is more probably that of another process
      const numbers = [env['PORT'], ...(written.match(/(?<=[ =:])\d{4,5}(?![\w.])/g) ?? [])].map(Number).filter(Boolean)
      const doubts = release && index === 0 ? [say.release] : []
      const server = partKnownAs(parts, 'programs', (programOf(run) ?? '').split('/').at(-1)!)
      if (server)
        return draftService(name!, { is: { use: server.use }, published: numbers.concat(server.port ?? []), doubts })
      const named = Number(env['PORT'] ?? /(?:(?:--port|-p)[ =]|(?:--bind|-b)[ =]\S*:)(\d+)/.exec(run)?.[1])
      const given = (Number(first) || FIRST_PORT) + PORT_STEP * processes.indexOf(found)
      return draftService(name!, {
        is: { run },
        ports: named > 0 ? [named] : [],
        published: [...numbers, ...(named > 0 ? [named] : dialled.has(given) ? [given] : [])],
        env: { ...common, ...env },
        more: source.folder === '.' ? {} : { cwd: source.folder },
        doubts,
      })
    })
}
