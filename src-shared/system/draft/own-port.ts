/** Finds the port on which a program of a draft listens, and lets Faultline choose it instead. */
import { message } from '../../languages/message'
import type { DraftService } from './types'

const say = message.drafts.doubts

const OWN_HOST = String.raw`(?:(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::\]|[*+])?:)`
/** `--port 80`, `-Dserver.port=80`, `-b :80`, `runserver 80`, or `0.0.0.0:80` anywhere */
const PORT_OPTION = new RegExp(
  String.raw`(?:(?<!\S)(?:-[pbS]|--(?:port|bind|listen|addr|address|http)|-(?:-|D)?(?:server|http|web)[.-]port|runserver|http\.server)[ =]['"]?${OWN_HOST}?|0\.0\.0\.0:)(\d{2,5})(?![\w.])`,
  'g',
)
/** A variable that says where its own program listens. */
const LISTENING =
  /^(?:PORT|(?:APP|HTTP|SERVER|WEB)_(?:PORT|ADDR)|(?:\w+_)?(?:LISTEN|BIND)(?:_(?:PORT|ADDR|ADDRESS))?|ASPNETCORE_URLS)$/
/** A variable that may do so. */
const MAYBE_LISTENING = /(?:^|_)(?:PORTS?|HOST|ADDR(?:ESS)?|BIND|LISTEN|URLS)$/

/** Programs that don't read PORT, and the variable that they read instead. */
const PORT_VARIABLES: readonly [program: RegExp, name: string, value: string][] = [
  [/\b(?:java|mvnw?|gradlew?) /, 'SERVER_PORT', '${port}'],
  [/\bdotnet /, 'ASPNETCORE_URLS', 'http://127.0.0.1:${port}'],
  [/\bflask /, 'FLASK_RUN_PORT', '${port}'],
  [/\buvicorn /, 'UVICORN_PORT', '${port}'],
]

/** Returns the ports that the options of a command tell it to listen on. */
export const portOptionsIn = (line: string): number[] => [...line.matchAll(PORT_OPTION)].map(([, port]) => Number(port))

/** Returns the ports that its variables tell a program to listen on. */
export const portVariablesOf = ({ env }: DraftService): number[] =>
  Object.keys(env)
    .filter((name) => LISTENING.test(name))
    .flatMap((name) => /(?:^|:)(\d{2,5})\/?$/.exec(env[name]!)?.slice(1) ?? [])
    .map(Number)

/** Lets a server listen on a port that Faultline chooses, and only for this computer. */
export function useOwnPort(service: DraftService): void {
  const { is, env } = service
  if (!('run' in is)) return
  const port = service.port ?? service.ports[0]
  is.run &&= withOwnPort(is.run, port).replace(/\brunserver$/, 'runserver 127.0.0.1:${port}')
  for (const name of Object.keys(env).filter((one) => MAYBE_LISTENING.test(one)))
    env[name] = withOwnPort(env[name]!, port)
  if ([is.run ?? '', ...Object.values(env)].some((text) => text.includes('${port}'))) return
  const [, name, value] = PORT_VARIABLES.find(([program]) => program.test(is.run ?? '')) ?? []
  if (name !== undefined) env[name] = value!
  if (port !== undefined && service.ports.includes(port)) service.doubts.push(say.ownPort(port))
}

/** The number stays after another host, and as the value of another option, as in `--timeout 8000`. */
function withOwnPort(text: string, port: number | undefined): string {
  const number = new RegExp(String.raw`(?<=^|[ ='"]|//)(--[\w.-]{1,60}[ =])?(${OWN_HOST})?${port}(?![\w.])`, 'g')
  return text
    .replace(number, (whole, option = '', host?: string) => {
      if (host !== undefined) return `${option}127.0.0.1:\${port}`
      return option === '' || /port|bind|listen/.test(option) ? `${option}\${port}` : whole
    })
    .replaceAll('0.0.0.0', '127.0.0.1')
}
