/** Says what a command of MongoDB does, and names it with its collection. */
import type { Request } from '../protocol'
import { withoutNumbers } from '../sql/tokens'
import type { Fields } from './fields'

export interface Command extends Pick<Request, 'name' | 'kind' | 'isChanging' | 'transactionStep'> {
  verb: string
  /** the cursor that it opens stays open at its end, and waits for new documents */
  isTailing: boolean
}

const wordSet = (words: string): ReadonlySet<string> => new Set(words.split(' '))

const READS = wordSet(
  'find getMore aggregate count distinct mapReduce group geoNear explain listCollections listIndexes listDatabases',
)
const WRITES = wordSet(
  'insert update delete findAndModify bulkWrite applyOps eval create drop createIndexes dropIndexes collMod ' +
    'renameCollection dropDatabase convertToCapped cloneCollectionAsCapped createSearchIndexes dropSearchIndex ' +
    'createUser updateUser dropUser createRole updateRole dropRole grantRolesToUser revokeRolesFromUser',
)
/** The value of their first field is a collection. That of others may be data, such as the name of a user. */
const ON_COLLECTION = wordSet(
  'find aggregate count distinct mapReduce geoNear listIndexes insert update delete findAndModify ' +
    'create drop createIndexes dropIndexes collMod convertToCapped collStats',
)
/** The server takes both spellings. */
const SPELLINGS = new Map(
  ['findAndModify', 'mapReduce', 'isMaster', 'buildInfo', 'getLastError'].map((verb) => [verb.toLowerCase(), verb]),
)
const STEPS = new Map([
  ['commitTransaction', 'commit'],
  ['abortTransaction', 'rollback'],
] as const)

export const HELLOS = wordSet('hello isMaster')
export const LOGINS = wordSet('saslStart saslContinue authenticate getnonce')
/** A driver sends these by itself, and ignores their results. */
export const CLEAN_UPS = wordSet('endSessions killCursors')

export function commandOf(body: Fields): Command {
  const [first = ''] = body.names
  const verb = SPELLINGS.get(first) ?? (/^[A-Za-z_]\w{0,63}$/.test(first) ? first : '?')
  const collection = verb === 'getMore' ? body.text('collection') : ON_COLLECTION.has(verb) ? body.text(first) : ''
  const stages = verb === 'aggregate' ? stagesOf(body) : []
  const isWrite =
    WRITES.has(verb) ||
    (!body.number('explain') && stages.some((stage) => stage === '$out' || stage === '$merge')) ||
    (verb === 'mapReduce' && body.has('out') && !body.within('out')?.has('inline'))
  const transactionStep = STEPS.get(verb as never)
  return {
    verb,
    name: nameOf(verb, collection),
    kind: transactionStep ? 'transaction' : isWrite ? 'write' : READS.has(verb) ? 'read' : 'housekeeping',
    transactionStep,
    isChanging: isWrite || transactionStep === 'commit',
    isTailing: stages[0] === '$changeStream' || (verb === 'find' && Boolean(body.number('tailable'))),
  }
}

export const nameOf = (verb: string, collection = ''): string =>
  collection === '' ? verb : `${verb} ${withoutNumbers(collection)}`

function stagesOf(body: Fields): (string | undefined)[] {
  const pipeline = body.within('pipeline')
  return pipeline?.names.map((index) => pipeline.within(index, 1)?.names[0]) ?? []
}
