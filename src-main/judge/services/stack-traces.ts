/** Reads the stack traces in log lines: the error, and the innermost frame that is the application's own. */
import type { LoggedError } from '@shared/logged-error'
import type { ProcessLine } from '@shared/run/records/logs'

type Trace = Omit<LoggedError, 'service'>

export type TimedTrace = Trace & Pick<ProcessLine, 'process' | 'atMs'>

interface Frame {
  /** the path, or else the name of the method */
  file: string
  line?: string | undefined
  isOwn: boolean
}

interface Runtime {
  /** matches a frame, with the groups `file` and `line`, and `name` where that decides whose it is */
  frame: RegExp
  isLibrary(frame: { file?: string; name?: string }, text: string): boolean
  /** matches the other lines that can stand between two frames of a trace */
  between?: RegExp
}

const inPath =
  (pattern: RegExp): Runtime['isLibrary'] =>
  ({ file = '' }) =>
    pattern.test(file)

const GO_PACKAGES =
  'runtime|net|database|encoding|sync|reflect|io|os|bufio|context|crypto|fmt|log|strconv|strings|bytes|time|sort|slices|text|html|compress|testing'
const JAVA_LIBRARIES = new RegExp(
  String.raw`^(?:java|javax|jakarta|jdk|sun|kotlinx?|scala|groovy|clojure|akka|reactor|feign|okhttp3|okio|retrofit2|redis\.clients|ch\.qos|` +
    String.raw`org\.(?:springframework(?!\.samples)|apache|hibernate|eclipse|glassfish|jboss|jooq|mybatis|postgresql|mariadb|h2|sqlite|bson|redisson|json|slf4j)|` +
    String.raw`com\.(?:sun|google|fasterxml|mysql|zaxxer|mongodb|rabbitmq|netflix|alibaba|baomidou|squareup|microsoft|amazonaws)|` +
    String.raw`io\.(?:netty|grpc|vertx|quarkus|micronaut|undertow|lettuce|ktor|javalin|smallrye|micrometer|opentelemetry|reactivex|r2dbc|github\.resilience4j))\.`,
)
const DOTNET_LIBRARIES =
  /^(?:System|Microsoft|Npgsql|MySql\w*|StackExchange|MongoDB|RabbitMQ|Grpc|Google|Newtonsoft|Polly|Dapper|Serilog)\.|^lambda_method/

const PYTHON: Runtime = {
  frame: /^[\s|]*File "(?<file>[^"]+)", line (?<line>\d+)/,
  isLibrary: inPath(/(?:site|dist)-packages|[/\\]lib(?:64)?[/\\]python\d|^</),
  between: /^(?:\s*\|)? {3,}\S|^\s*\[Previous line repeated/,
}

const RUNTIMES: Runtime[] = [
  PYTHON,
  // Java. Logback adds the archive of each class, and a library's has a version in its name.
  {
    frame:
      /^\s*at (?:[\w.@-]*\/)*(?<name>[\w$.<>/]+)\((?:(?<file>[\w$]+\.(?:java|kt|scala|groovy|clj))(?::(?<line>\d+))?|Native Method|Unknown Source|<generated>)\)/,
    isLibrary: ({ name = '', file }, text) =>
      file === undefined || JAVA_LIBRARIES.test(name) || /\[[\w.-]+-\d[\w.]*\.jar!\//.test(text),
  },
  // .NET. Without symbols, a frame has only its method.
  {
    frame: /^\s*at (?<name>[^\s(]+)\(.*?\)(?:\+\S+)?(?: in (?<file>.+):line (?<line>\d+))?$/,
    isLibrary: ({ name = '', file = '' }) => DOTNET_LIBRARIES.test(name) || file.startsWith('/_/'),
    between: /^\s*--- End of /,
  },
  // Node
  {
    frame:
      /^\s*at (?:.*? \(|async )?(?:file:\/\/)?(?:(?<file>[^()]+?):(?<line>\d+):\d+|<anonymous>|index \d+|native)\)?(?: \{)?(?:".*)?$/,
    isLibrary: ({ file }) => file === undefined || /node_modules|^node:|^internal\/|^</.test(file),
    between: /^\s*\.\.\. \d+ lines matching/,
  },
  // Go. The name of each function has a line of its own.
  {
    frame: /^\s*(?<file>\S+\.(?:go|s)):(?<line>\d+)(?: \+0x\w+.*| \(0x\w+\))?$/,
    isLibrary: inPath(
      new RegExp(String.raw`/pkg/mod/|@v\d|(?:^|/)vendor/|(?:^|/src/)(?:${GO_PACKAGES})/|/(?:local|lib)/go[^/]*/src/`),
    ),
    between: /^\S+\(.*\)$|^created by |^\s+\S+: |^\S+\.\S+$/,
  },
  // Ruby. The first frame has the error behind it.
  {
    frame:
      /^\s*(?:from )?(?<name>\S+ \([\d.]+\) )?(?<file>[^\s:]+\.(?:rb|ru|erb)|<internal:\S+>):(?<line>\d+):in [`'][^']*'/,
    isLibrary: ({ file = '', name }) => name !== undefined || /\/gems\/|\/lib\/ruby\/|^</.test(file),
  },
  // PHP. The error has the first frame behind it.
  {
    frame:
      /^(?:#\d+ (?:\[internal function\]|\{main\})|(?:#\d+|.*(?:Exception|Error)\b.* (?:in|at)) (?<file>\S+\.php)[(:](?<line>\d+))/,
    isLibrary: ({ file }) => file === undefined || /\/vendor\/|^phar:/.test(file),
    between: /^(?:Stack trace:|\[stacktrace\])$/,
  },
]

const NAMES_ERROR = /(?:error|exception|panic|fatal)\w*\b/i
/** A message may have several lines, and Go prints a signal and the goroutine after it. */
const MESSAGE_LINES_MAX = 6
const CHARS_MAX = 160

/** @param lines oldest first. @returns oldest first, with each cause of an error as a trace of its own */
export function stackTraces(lines: readonly ProcessLine[]): TimedTrace[] {
  const traces = [...Map.groupBy(lines, ({ process }) => process).values()].flatMap((own) => {
    // A logger that writes JSON has a whole trace in one line.
    const rows = own.flatMap((line) =>
      line.text.split(String.raw`\n`).map((text) => ({ ...line, text: text.replaceAll(String.raw`\t`, '  ') })),
    )
    const texts = rows.map(({ text }) => text)
    const found: TimedTrace[] = []
    for (let at = 0, lastEnd = 0; at < rows.length; at++) {
      const runtime = RUNTIMES.find(({ frame }) => frame.test(texts[at]!))
      if (runtime === undefined) continue
      const end = endOf(runtime, texts, at)
      const before = texts.slice(Math.max(lastEnd, at - MESSAGE_LINES_MAX), at)
      const trace = read(runtime, before, texts.slice(at, end), texts[end])
      if (trace) found.push({ ...trace, process: rows[at]!.process, atMs: rows[at]!.atMs })
      lastEnd = end
      at = end - 1
    }
    return found
  })
  return traces.sort((a, b) => a.atMs - b.atMs)
}

/** Returns the index of the first line after the trace whose first frame is at `start`. */
function endOf(runtime: Runtime, texts: readonly string[], start: number): number {
  let end = start + 1
  for (let at = end; at < texts.length; at++) {
    const text = texts[at]!
    if (runtime.frame.test(text) && errorIn(text) === undefined) end = at + 1
    else if (!runtime.between?.test(text)) break
    else if (runtime === PYTHON) end = at + 1
  }
  return end
}

/** Returns the error that Ruby and PHP write into the line of the first frame. */
const errorIn = (frame: string): string | undefined =>
  /:\d+:in [`'][^']*': (.+)/.exec(frame)?.[1] ??
  /^(?!#\d)(?:.*?(?:Uncaught|Next|\[object\] \() ?)?(.*(?:Exception|Error)\b.*) (?:in|at) \S+\.php:\d+/.exec(frame)?.[1]

/** @returns null if no line names an error, as for the other goroutines of a panic */
function read(runtime: Runtime, before: string[], rows: string[], after: string | undefined): Trace | null {
  const error = runtime === PYTHON ? after?.replace(/^[\s|]*/, '') : (errorIn(rows[0]!) ?? errorAbove(before))
  if (!error) return null
  const frames = rows.flatMap((text, at): (Frame & { at: number })[] => {
    const groups = runtime.frame.exec(text)?.groups
    if (groups === undefined) return []
    return [
      {
        file: groups['file'] ?? groups['name'] ?? '',
        line: groups['line'],
        isOwn: !runtime.isLibrary(groups, text),
        at,
      },
    ]
  })
  // The frames before a panic are those of the handler that has recovered from it.
  const thrown = frames.slice(frames.findLastIndex(({ file }) => file.endsWith('runtime/panic.go')) + 1)
  const own = (runtime === PYTHON ? thrown.toReversed() : thrown).find(({ isOwn }) => isOwn)
  if (own === undefined) return { error: shortened(error) }
  const code = runtime === PYTHON ? pythonCode(rows[own.at + 1]) : nodeCode(own, before)
  const file = own.file.split(/[/\\]/).slice(-2).filter(Boolean).join('/')
  return {
    error: shortened(error),
    place: own.line ? `${file}:${own.line}` : file,
    ...(code && { code: shortened(code) }),
  }
}

/** Returns the nearest line above a trace that names an error, without what loggers and runtimes put before it. */
function errorAbove(before: string[]): string | undefined {
  const named = before.findLast((text) => NAMES_ERROR.test(text) && !NO_ERROR.test(text))
  const start =
    /(?<![\w.$:])(?:[\w$]+(?:\.|::))*\w*(?:Error|Exception)\b(?: \[\w+\])?(?::| -| \(|$)|\bpanic\b|fatal error:/
  const text = named?.replace(/^.*"stack(?:_trace)?":"/, '')
  return text?.slice(Math.max(0, text.search(start)))
}

/** Node says where an event was emitted, and Go names the first function above its frame. */
const NO_ERROR = /^Emitted 'error' event|^[\w./*()-]+\((?:[{0.].*)?\)$/

const pythonCode = (next: string | undefined): string | undefined =>
  next !== undefined && !PYTHON.frame.test(next) ? next.replace(/^[\s|]*/, '') : undefined

/** Before an uncaught error, Node shows the line that has thrown it. */
function nodeCode({ file, line }: Frame, before: string[]): string | undefined {
  const at = before.findIndex((text) => text.replace('file://', '') === `${file}:${line}`)
  return at < 0 ? undefined : before[at + 1]
}

function shortened(text: string): string {
  const trimmed = text.trim()
  return trimmed.length > CHARS_MAX ? `${trimmed.slice(0, CHARS_MAX)}…` : trimmed
}
