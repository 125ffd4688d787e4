/** Reads copies of the HTTP bodies that pass a tap, to find the operations and the errors of GraphQL and JSON-RPC. */
import { findRpcErrors, gravestError, isGraphqlAnswer, rpcErrorName } from '@shared/protocols/rpc/errors'
import { recognizeRpc, type RpcKind, type RpcRequest } from '@shared/protocols/rpc/request'
import type { HttpHead } from '../load/http-parser'
import { bodyText } from '../load/named/body-text'

/** A fault may hold a request back until this much of it has come. */
const REQUEST_BYTES_MAX = 256 * 1024
const ANSWER_BYTES_MAX = 4 * 2 ** 20
/** Some clients of JSON-RPC declare their JSON as a text or a form, or not at all. */
const MAY_NAME = /^(?:application\/(?:json|json-?rpc|graphql(?:\+json)?|x-www-form-urlencoded)|text\/plain|)\s*(?:;|$)/i

abstract class Body {
  /** null = it is not kept, or has become too long */
  protected pieces: Buffer[] | null = []
  protected readonly contentType: string

  constructor(
    protected readonly head: HttpHead,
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

  /** Empty if it is not kept, or can't be decompressed. */
  protected get text(): string {
    if (!this.pieces?.length) return ''
    const read = bodyText(Buffer.concat(this.pieces), this.head.header('content-encoding') ?? '', this.contentType)
    return 'text' in read ? read.text : ''
  }
}

export class RequestBody extends Body {
  constructor(head: HttpHead) {
    super(head, REQUEST_BYTES_MAX)
    if (head.method !== 'POST' || !MAY_NAME.test(this.contentType)) this.pieces = null
  }

  /** Whether the rest of it may still show an operation. */
  get mayName(): boolean {
    return this.pieces !== null
  }

  /** Returns what the target and the body so far show. */
  recognize(): RpcRequest | null {
    return recognizeRpc({ target: this.head.target, contentType: this.contentType, body: this.text })
  }
}

export class AnswerBody extends Body {
  private constructor(
    head: HttpHead,
    private readonly asked: RpcKind | null,
  ) {
    super(head, ANSWER_BYTES_MAX)
  }

  /** Returns null if the status says all about this answer. */
  static after(head: HttpHead, asked: RpcKind | null): AnswerBody | null {
    const mayHideError = head.status < 300 && (asked !== null || isGraphqlAnswer(head.header('content-type') ?? ''))
    return mayHideError ? new AnswerBody(head, asked) : null
  }

  /** Returns the error to record; null = it reports none. */
  error(): string | null {
    const error = gravestError(findRpcErrors(this.asked, this.contentType, this.text))
    return error ? rpcErrorName(error) : null
  }
}
