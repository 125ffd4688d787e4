/** Opens an OpenAPI file, and follows its references on demand. It reads local files, and never a URL. */
import { upgradeFromTwoToThree } from '@scalar/openapi-upgrader/2.0-to-3.0'
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { dataOf, type Fields, fieldsOf, isFields, textOf } from '../data'
import { IMPORTED_CHARS_MAX } from '../imported'
import { folderOf, pathIn } from '../../descriptions/compose/paths'
import type { DraftSource } from '../types'

const say = message.importers.problems

/** A reference can lead to another one, also in a circle. */
const HOPS_MAX = 20
/** A relative path to a file of data. Anything else could be a URL, or one of the user's other files. */
const LOCAL_FILE = /^(?![/\\]|[a-z][\w+.-]*:).*\.(?:json|ya?ml)$/i
/** the parts of a URL that can hold a secret */
const CREDENTIALS = /(?<=\/\/)[^/]*@|\?.*/g

export class OpenApiDocument {
  /** in the layout of OpenAPI 3, also if the file is Swagger 2.0 */
  readonly root: Fields
  /** the URLs, files and places that references name, and that could not be read */
  readonly unresolved = new Set<string>()
  private readonly files = new Map<string, unknown>()
  /** the file of each reference outside the first file */
  private readonly fileOf = new WeakMap<object, string>()
  /** by file and reference */
  private readonly targets = new Map<string, Fields>()
  private charsLeft: number

  /** @throws FaultlineError `usage` for a version that is not supported, or a file that can't be converted */
  constructor(
    private readonly source: DraftSource,
    written: Fields,
  ) {
    const version = textOf(written.openapi ?? written.swagger)
    if (!/^[23](?:\.|$)/.test(version))
      throw new FaultlineError('usage', say.openApiVersion(source.name, version.slice(0, 20)))
    this.root = version.startsWith('2') ? upgraded(source.name, written) : written
    this.files.set('', this.root).set(source.name, this.root)
    this.charsLeft = IMPORTED_CHARS_MAX - source.text.length
  }

  /** Returns an object, or the one to which it refers. It is empty if there is none. */
  at(value: unknown): Fields {
    let fields = fieldsOf(value)
    let beside: Fields | null = null
    for (let hops = 0; typeof fields.$ref === 'string'; hops++) {
      const { $ref, ...others } = fields
      if (Object.keys(others).length > 0) beside = { ...others, ...beside! }
      fields = hops < HOPS_MAX ? this.targetOf($ref, this.fileOf.get(fields) ?? '') : {}
    }
    return beside ? { ...fields, ...beside } : fields
  }

  private targetOf(reference: string, from: string): Fields {
    const key = `${from}\n${reference}`
    if (!this.targets.has(key)) this.targets.set(key, this.find(reference, from))
    return this.targets.get(key)!
  }

  private find(reference: string, from: string): Fields {
    const [path = '', pointer = ''] = decoded(reference).split('#')
    const file =
      path === ''
        ? this.files.get(from)
        : LOCAL_FILE.test(path)
          ? this.file(pathIn(folderOf(from || this.source.name), path))
          : null
    const steps = pointer.split('/').slice(1)
    const target = steps.reduce<unknown>(
      (inner, step) => (inner as Fields | null | undefined)?.[step.replaceAll('~1', '/').replaceAll('~0', '~')],
      /^(?:\/|$)/.test(pointer) ? file : null,
    )
    if (target === undefined || target === null) this.unresolved.add(file ? reference : path.replace(CREDENTIALS, ''))
    return fieldsOf(target)
  }

  private file(path: string): unknown {
    if (this.files.has(path)) return this.files.get(path)
    const text = this.charsLeft > 0 ? this.source.read(path) : null
    this.charsLeft -= text?.length ?? 0
    const data = text === null ? null : dataOf({ name: path, text })
    const inner = new Set([data])
    for (const value of inner) {
      if (isFields(value) && '$ref' in value) this.fileOf.set(value, path)
      if (typeof value === 'object' && value !== null) for (const one of Object.values(value)) inner.add(one)
    }
    this.files.set(path, data)
    return data
  }
}

function upgraded(name: string, swagger: Fields): Fields {
  try {
    return upgradeFromTwoToThree({ ...swagger, swagger: '2.0' }) as Fields
  } catch (error) {
    throw new FaultlineError('usage', say.notSwagger(name, (error as Error).message))
  }
}

function decoded(reference: string): string {
  try {
    return decodeURIComponent(reference)
  } catch {
    return reference // a percent sign that stands for itself
  }
}
