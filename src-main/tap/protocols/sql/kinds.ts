/** Says what a SQL statement does, and so with which errors a real server can answer it. */
import type { CallKind, DatabaseError } from '@shared/protocols/protocols'
import { type Dialect, wordSet } from './tokens'

/**
 * - `control` works only on the session or the transaction, as `BEGIN`, `ROLLBACK` and `SET` do.
 * - `primary-read` changes no row, but a read-only server refuses it, as `SELECT … FOR UPDATE`.
 * - `primary-control` is the same for a `control`, as `LISTEN`.
 * - `temporary-write` is a write that a read-only server allows.
 */
export type Kind = 'read' | 'write' | 'commit' | 'control' | 'primary-read' | 'primary-control' | 'temporary-write'

const WRITING: readonly Kind[] = ['write', 'temporary-write', 'commit']
const WORKING: readonly Kind[] = [...WRITING, 'read', 'primary-read']
const FAILING: Record<Exclude<DatabaseError, 'shutdown'>, readonly Kind[]> = {
  deadlock: WORKING,
  serialization: WORKING,
  timeout: WORKING,
  'read-only': ['write', 'primary-read', 'primary-control'],
  'disk-full': WRITING,
  'too-many-connections': [],
}

export const isChanging = (kind: Kind): boolean => WRITING.includes(kind)

/** Returns the kind of a call with these statements, unless it begins or ends a transaction. */
export function callKindOf(kinds: readonly Kind[]): CallKind {
  if (kinds.some(isChanging)) return 'write'
  return kinds.some((kind) => WORKING.includes(kind)) ? 'read' : 'housekeeping'
}

/**
 * Returns the position of the first statement that a real server can answer with this error; null = there is none.
 * `ROLLBACK` never meets a deadlock.
 */
export function failingIn(kinds: readonly Kind[], error: DatabaseError): number | null {
  const at = error === 'shutdown' ? 0 : kinds.findIndex((kind) => FAILING[error].includes(kind))
  return at < 0 ? null : at
}

const CHANGES = wordSet('INSERT UPDATE DELETE MERGE')
/** What a procedure or a prepared statement does can't be seen, so it counts as a write. */
const WRITES = wordSet(
  'REPLACE TRUNCATE CREATE ALTER DROP RENAME GRANT REVOKE REASSIGN COMMENT REFRESH LOAD IMPORT NOTIFY CALL DO EXECUTE',
)
/** These can contain a change, as in `WITH gone AS (DELETE …) SELECT …`. */
const WRAPPERS = wordSet('WITH COPY EXPLAIN')
const CONTROLS = wordSet(
  'BEGIN START ROLLBACK ABORT SAVEPOINT RELEASE SET RESET SHOW USE DISCARD DEALLOCATE PREPARE CLOSE LISTEN UNLISTEN UNLOCK XA',
)

export function kindOf(tokens: readonly string[], { name: dialect }: Dialect): Kind {
  const words = tokens.map((token) => token.toUpperCase())
  const [verb, second] = words as [string, string?]
  const isMysql = dialect === 'mysql'
  if (verb === 'COMMIT' || verb === 'END' || (verb === 'XA' && second === 'COMMIT')) return 'commit'
  if (verb === 'PREPARE' && second === 'TRANSACTION') return 'commit'
  if (isMysql && (verb === 'CREATE' || verb === 'DROP') && second === 'TEMPORARY') return 'temporary-write'
  // MariaDB's `BEGIN NOT ATOMIC` opens a block of statements.
  if (CHANGES.has(verb) || WRITES.has(verb) || (isMysql && verb === 'BEGIN' && second === 'NOT')) return 'write'
  if (verb === 'COPY' && !words.includes('TO')) return 'write'
  if (CONTROLS.has(verb)) {
    const needsPrimary = isMysql ? verb === 'START' && hasPhrase(words, 'READ WRITE') : verb === 'LISTEN'
    return needsPrimary ? 'primary-control' : 'control'
  }
  if (verb === 'EXPLAIN' && !words.includes('ANALYZE'))
    return isMysql && CHANGES.has(second ?? '') ? 'primary-read' : 'read'
  // In `FOR UPDATE`, no parenthesis stands before the word.
  const isChange = (word: string, at: number): boolean =>
    CHANGES.has(word) && /^(?:[()]|ANALYZE|VERBOSE)$/.test(words[at - 1] ?? '')
  if (WRAPPERS.has(verb) && words.some(isChange)) return 'write'
  // `SELECT … INTO` creates a table in PostgreSQL, and sets a variable in MySQL.
  if (!isMysql && words.includes('INTO')) return 'write'
  return isRefusedRead(words, dialect) ? 'primary-read' : 'read'
}

/** What a standby of PostgreSQL refuses, and MySQL or MariaDB with `--read-only`. */
const REFUSED = {
  postgresql: {
    verbs: wordSet('VACUUM ANALYZE REINDEX CLUSTER'),
    functions: wordSet('NEXTVAL SETVAL TXID_CURRENT PG_CURRENT_XACT_ID PG_NOTIFY'),
    locks: ['FOR UPDATE', 'FOR NO KEY UPDATE', 'FOR SHARE', 'FOR KEY SHARE'],
  },
  mysql: { verbs: wordSet('OPTIMIZE'), functions: wordSet('NEXTVAL SETVAL'), locks: ['FOR UPDATE'] },
}
const WEAK_LOCKS = ['IN ACCESS SHARE', 'IN ROW SHARE', 'IN ROW EXCLUSIVE']

function isRefusedRead(words: readonly string[], dialect: Dialect['name']): boolean {
  const { verbs, functions, locks } = REFUSED[dialect]
  const has = (phrase: string): boolean => hasPhrase(words, phrase)
  if (words[0] === 'LOCK') return dialect === 'mysql' ? has('WRITE') : !WEAK_LOCKS.some(has)
  if (verbs.has(words[0]!) || words.some((word, at) => functions.has(word) && words[at + 1] === '(')) return true
  return (has('FROM') && locks.some(has)) || (dialect === 'mysql' && ['NEXT VALUE FOR', 'ANALYZE TABLE'].some(has))
}

function hasPhrase(words: readonly string[], phrase: string): boolean {
  const parts = phrase.split(' ')
  return words.some((_, at) => parts.every((part, offset) => words[at + offset] === part))
}
