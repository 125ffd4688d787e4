/** Reads copies of the HTTP bodies that pass a tap, for the operations and errors of GraphQL and JSON-RPC, and for fingerprints. */
import { findRpcErrors, gravestError, isGraphqlAnswer, rpcErrorName } from '@shared/protocols/rpc/errors'
import { recognizeRpc, type RpcKind, type RpcRequest, StoredReads } from '@shared/protocols/rpc/request'
import type { HttpHead } from '../load/http-parser'
import { bodyText } from '../load/named/body-text'

/** A fault may hold a request back until this much of it has come. */
const NAMING_BYTES_MAX = 256 * 1024
const BODY_BYTES_MAX = 4 * 2 ** 20
/** Some clients of JSON-RPC declare their JSON as a text or a form, or not at all. */
const MAY_NAME =
  /^(?:application\/(?:(?:[\w.-]+\+)?json|json-?rpc|graphql|x-www-form-urlencoded)|text\/(?:plain|json)|)\s*(?:;|$)/i

/** the persisted queries whose documents have passed this process, and only read */
const storedReads = new StoredReads()

abstract class Body {
  /** null = it is not kept, or has become too long */
  protected pieces: Buffer[] | null = []
  protected readonly contentType: string

  constructor(
    readonly head: HttpHead,
    private bytesLeft: number,
  ) {
    this.contentType = head.header('content-type') ?? ''
    if (Number(head.header('content-length')) > bytesLeft) this.pieces = null
  }

  add(piece: Buffer): void {
    this.bytesLeft -= piece.length
    if (this.bytesLeft < 0) this.pieces = null
    this.pieces?.push(Buffer.from(piece))
  }

  /** Its text, or else a character for each byte, so that different bodies stay different; null = it is not kept. */
  get content(): string | null {
    if (!this.pieces) return null
    const { text } = this
    return text === '' || text.includes('\uFFFD') ? Buffer.concat(this.pieces).toString('latin1') : text
  }

  /** Empty if it is not kept, or can't be decompressed. */
  protected get text(): string {
    if (!this.pieces?.length) return ''
    const read = bodyText(Buffer.concat(this.pieces), this.head.header('content-encoding') ?? '', this.contentType)
    return 'text' in read ? read.text : ''
  }
}

export class RequestBody extends Body {
  private readonly mayBeRpc: boolean
  private bytes = 0
  private readonly isLong: boolean

  /** @param isWanted it is kept even if it can't name the call */
  constructor(head: HttpHead, isWanted: boolean) {
    super(head, isWanted ? BODY_BYTES_MAX : NAMING_BYTES_MAX)
    this.mayBeRpc = head.method === 'POST' && MAY_NAME.test(this.contentType)
    this.isLong = Number(head.header('content-length')) > NAMING_BYTES_MAX
    if (!this.mayName && !isWanted) this.pieces = null
  }

  /** Whether the rest of it may still show an operation in time. */
  get mayName(): boolean {
    return this.mayBeRpc && !this.isLong && this.bytes <= NAMING_BYTES_MAX
  }

  override add(piece: Buffer): void {
    this.bytes += piece.length
    super.add(piece)
  }

  /** Returns what the target and the body so far show. */
  recognize(): RpcRequest | null {
    return recognizeRpc(
      { target: this.head.target, contentType: this.contentType, body: this.mayBeRpc ? this.text : '' },
      storedReads,
    )
  }
}

export class AnswerBody extends Body {
  private constructor(
    head: HttpHead,
    private readonly asked: RpcKind | null,
  ) {
    super(head, BODY_BYTES_MAX)
  }

  /** Returns null if the status says all about this answer. @param isWanted it is kept in any case */
  static after(head: HttpHead, asked: RpcKind | null, isWanted: boolean): AnswerBody | null {
    return isWanted || mayHideError(head, asked) ? new AnswerBody(head, asked) : null
  }

  /** Returns the error to record; null = it reports none. */
  error(): string | null {
    if (!mayHideError(this.head, this.asked)) return null
    const error = gravestError(findRpcErrors(this.asked, this.contentType, this.text))
    return error ? rpcErrorName(error) : null
  }
}

const mayHideError = (head: HttpHead, asked: RpcKind | null): boolean =>
  head.status < 300 && (asked !== null || isGraphqlAnswer(head.header('content-type') ?? ''))
