/** Finds the port on which a program of a draft listens, and lets Faultline choose it instead. */
import { message } from '../languages/message'
import type { DraftService } from './types'

const say = message.drafts.doubts

const OWN_HOST = String.raw`(?:(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::\]|[*+])?:)`
/** `--port 80`, `-Dserver.port=80`, `-b :80`, `runserver 80`, or `0.0.0.0:80` anywhere */
const PORT_OPTION = new RegExp(
  String.raw`(?:(?<!\S)(?:-[pbS]|--(?:port|bind|listen|addr|address|http)|-(?:-|D)?(?:server|http|web)[.-]port|runserver|http\.server)[ =]['"]?${OWN_HOST}?|(?<![\w.])0\.0\.0\.0:)(\d{2,5})(?![\w.])`,
  'g',
)
/** A variable that says where its own program listens. */
const LISTENING =
  /^(?:PORT|(?:APP|HTTP|SERVER|WEB)_(?:PORT|ADDR)|(?:\w+_)?(?:LISTEN|BIND)(?:_(?:PORT|ADDR|ADDRESS))?|ASPNETCORE_URLS)$/
/** A variable that may do so. */
const MAYBE_LISTENING = /(?:^|_)(?:PORTS?|HOST|ADDR(?:ESS)?|BIND|LISTEN|URLS)$/

/** An option whose value is a port, with the blank or `=` after it. */
const TAKES_PORT = /port|bind|listen|^-(?:[pbS]|-addr|-address|-http)[ =]/
/** not the network `0.0.0.0/0`, and not the end of `10.0.0.0` */
const ALL_INTERFACES = /(?<![\w.])0\.0\.0\.0(?![\w.]|\/\d)/g
/** Such a variable is compared with a header of the requests, which keeps its port. */
const ALLOWED_ORIGINS = /ORIGIN|CORS/

/** Programs that don't read PORT, and the variable that they read instead. Of Java programs, only some do. */
const PORT_VARIABLES: readonly [program: RegExp, name: string, value: string, isGuess?: true][] = [
  [/\b(?:java|mvnw?|gradlew?) /, 'SERVER_PORT', '${port}', true],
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
  if (![is.run ?? '', ...Object.values(env)].some((text) => text.includes('${port}')))
    passPort(service, is.run ?? '', port)
  const ownAddress = new RegExp(String.raw`(?<![\w.-])(?:localhost|127\.0\.0\.1):${port}(?!\w)`, 'g')
  for (const name of Object.keys(env).filter((one) => !ALLOWED_ORIGINS.test(one)))
    env[name] = env[name]!.replace(ownAddress, '127.0.0.1:${port}')
}

/** Gives the port to a program whose command and variables don't have it. */
function passPort({ env, ports, doubts }: DraftService, command: string, port: number | undefined): void {
  const [, name, value, isGuess] = PORT_VARIABLES.find(([program]) => program.test(command)) ?? []
  if (name !== undefined) env[name] = value!
  if ((name === undefined || isGuess) && port !== undefined && ports.includes(port))
    doubts.push(say.ownPort(name ?? 'PORT', port))
}

/** The number stays after another host, and as the value of another option, as in `--timeout 8000`. */
function withOwnPort(text: string, port: number | undefined): string {
  const number = new RegExp(
    String.raw`(?<=^|[ ='"]|//)((?:--[\w.-]{1,60}|-\w)[ =])?(${OWN_HOST})?${port}(?![\w.])`,
    'g',
  )
  return text
    .replace(number, (whole, option = '', host?: string) => {
      if (host !== undefined) return `${option}127.0.0.1:\${port}`
      return option === '' || TAKES_PORT.test(option) ? `${option}\${port}` : whole
    })
    .replace(ALL_INTERFACES, '127.0.0.1')
}
