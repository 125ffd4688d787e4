/**
 * The receiving end of a probe connection. The lab connects to a peer listener through the same proxy as the peer.
 * After each read the listener answers with the time and the total number of bytes received. This separates the effect
 * of the link from that of the nodes.
 */

/** The sender's name in the hello of a probe. No node has this name. */
export const PROBE = '*'
/** Two doubles: the time of the read on the run's clock, ms, and the bytes received on this connection. */
const ANSWER_BYTES = 16

export interface ProbeAnswer {
  arrivedMs: number
  bytes: number
}

export function encodeProbeAnswer({ arrivedMs, bytes }: ProbeAnswer): Buffer {
  const answer = Buffer.allocUnsafe(ANSWER_BYTES)
  answer.writeDoubleLE(arrivedMs, 0)
  answer.writeDoubleLE(bytes, 8)
  return answer
}

/** Extracts complete answers from the bytes of one connection. */
export class ProbeAnswers {
  private waiting = Buffer.alloc(0)

  push(chunk: Buffer): ProbeAnswer[] {
    this.waiting = Buffer.concat([this.waiting, chunk])
    const answers: ProbeAnswer[] = []
    let at = 0
    for (; this.waiting.length - at >= ANSWER_BYTES; at += ANSWER_BYTES) {
      answers.push({ arrivedMs: this.waiting.readDoubleLE(at), bytes: this.waiting.readDoubleLE(at + 8) })
    }
    this.waiting = this.waiting.subarray(at)
    return answers
  }
}
