// Reads an SQL file, and runs the command that loads it with variables that say what the file expects of the server.
// Each has a name in each line. Arguments: mysql or postgresql, the file, and the command.
//
// NEW_USERS      it creates them, so they must not exist; for MySQL as `user`@`host`
// NEW_DATABASES  likewise
// OWN_DATABASES  it creates or drops them, so its client must not start in one
// OLD_USERS      PostgreSQL: it gives them objects or rights without creating them, so they must exist
import { spawnSync } from 'node:child_process'
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'

const [dialect, file, program, ...args] = process.argv.slice(2)
const isMysql = dialect === 'mysql'

/** MySQL runs what is in a comment that begins with `/*!`. A backslash begins a command of psql. */
const TOKEN = isMysql
  ? /(?<skip>#.*|--(?:\s.*|$)|\/\*M?!\d*|\*\/)|(?<open>['"`]|\/\*)|[\w$\x80-\uffff]+|\S/gs
  : /(?<skip>--.*)|(?<open>[eE]?'|"|\/\*|\$(?:[A-Za-z_]\w*)?\$)|\\.*|[\w$\x80-\uffff]+|\S/gs
const ABOUT_ACCOUNTS = /^(?:create|drop|alter|grant|revoke|copy)$/

/** Returns the place of the end of a quoted text or a comment, or -1 if it goes on in the next line. */
function endOf(open, line, from) {
  if (open === '/*' || open[0] === '$') return line.indexOf(open === '/*' ? '*/' : open, from)
  const [quote, hasEscapes] = [open.at(-1), isMysql ? open !== '`' : open.length === 2]
  for (let at = from; at < line.length; at++)
    if (line[at] === quote ? line[at + 1] === quote : hasEscapes && line[at] === '\\') at++
    else if (line[at] === quote) return at
  return -1
}

/** Yields the tokens of each statement, without comments and the rows of COPY. `word` is set unless it is in quotes. */
async function* statements() {
  let [tokens, open, quoted, isInRows] = [[], null, '', false]
  const add = (token) => (tokens.length === 0 || ABOUT_ACCOUNTS.test(tokens[0].word)) && tokens.push(token)
  for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
    if (isInRows) isInRows = line !== '\\.'
    else if (isMysql && open === null && /^\s*delimiter\s/i.test(line)) tokens = []
    else
      for (let at = 0; at < line.length;) {
        if (open !== null) {
          const end = endOf(open, line, at)
          const text = line.slice(at, end < 0 ? undefined : end)
          if (open[0] === '$')
            for (const [, user] of text.matchAll(/create\s+(?:role|user)\s+"?(\w+)/gi)) inCode.add(user)
          if (quoted.length < 200) quoted += text
          if (end < 0) break
          if (open !== '/*') add({ name: quoted })
          at = end + (open === '/*' || open[0] === '$' ? open.length : 1)
          ;[open, quoted] = [null, '']
          continue
        }
        TOKEN.lastIndex = at
        const found = TOKEN.exec(line)
        if (found === null) break
        const [text, word] = [found[0], found[0].toLowerCase()]
        at = TOKEN.lastIndex
        if (found.groups.open) open = text
        else if (text === ';' || text[0] === '\\') {
          isInRows = /^\\copy\b.*\bfrom\s+stdin\b/.test(word) || /^copy .* from stdin\b/.test(wordsOf(tokens))
          yield tokens
          tokens = []
        } else if (!found.groups.skip) add({ word, name: isMysql ? text : word })
      }
  }
  yield tokens
}

const wordsOf = (tokens) => tokens.map(({ word }) => word ?? '?').join(' ')

/** Returns the items of a list with commas. */
function itemsOf(tokens) {
  const items = [[]]
  for (const token of tokens)
    if (token.word === ',') items.push([])
    else items.at(-1).push(token)
  return items.filter((item) => item.length > 0)
}

function userOf([user, at, host]) {
  const quoted = (name) => `\`${name.replaceAll('`', '``')}\``
  return isMysql ? `${quoted(user.name)}@${quoted(at?.word === '@' && host ? host.name : '%')}` : user.name
}

const [newUsers, newDatabases, ownDatabases, oldUsers, inCode, dropped] = Array.from({ length: 6 }, () => new Set())
for await (const tokens of /\.sql$/i.test(file) ? statements() : []) {
  const words = wordsOf(tokens)
  const [head, verb, kind, condition] =
    /^(create|drop) (user(?! mapping (?:for|if) )|role|group|database|schema)( if(?: not)? exists)?(?= )/.exec(words) ??
    []
  const rest = tokens.slice(head?.split(' ').length)
  const isDatabase = kind === 'database' || (kind === 'schema' && isMysql)
  if (isDatabase || (isMysql ? kind === 'user' : kind && kind !== 'schema')) {
    const lists = isDatabase || (!isMysql && verb === 'create') ? [rest] : itemsOf(rest)
    for (const name of lists.map((item) => (isDatabase ? item[0].name : userOf(item)))) {
      if (isDatabase && !(verb === 'create' && condition)) ownDatabases.add(name)
      if (condition) continue
      if (verb === 'drop') dropped.add(`${isDatabase} ${name}`)
      else if (!dropped.has(`${isDatabase} ${name}`)) (isDatabase ? newDatabases : newUsers).add(name)
    }
  } else if (!isMysql && /^(?:grant|revoke|alter default privileges|alter .* owner to) /.test(words)) {
    const before = tokens.findLastIndex(({ word }) => word === 'to' || word === 'from')
    const forRole = /^alter default privileges for /.test(words) ? [tokens.slice(5)] : []
    for (const [first, second] of [...itemsOf(tokens.slice(before + 1)), ...forRole]) {
      const { word, name } = (first?.word === 'group' && second) || first || { word: '' }
      if (!/^(?:\W?|public|(?:current|session)_(?:user|role))$/.test(word) && !name.startsWith('pg_'))
        oldUsers.add(name)
    }
  }
}

const lines = (names) => [...names].join('\n')
const env = {
  ...process.env,
  NEW_USERS: lines(newUsers),
  NEW_DATABASES: lines(newDatabases),
  OWN_DATABASES: lines(ownDatabases),
  OLD_USERS: lines([...oldUsers].filter((user) => !newUsers.has(user) && !inCode.has(user))),
}
process.exitCode = spawnSync(program, args, { env, stdio: 'inherit' }).status ?? 1
