/** The parts of hpack.js that the tap uses. The package has no types. */
declare module 'hpack.js' {
  interface Decoder {
    push(bytes: Buffer): void
    isEmpty(): boolean
    decodeBit(): 0 | 1
    /** reads an integer that begins in the rest of the current byte */
    decodeInt(): number
    decodeStr(): Buffer | number[]
  }

  interface Encoder {
    encodeBits(bits: number, count: number): void
    encodeInt(value: number): void
    encodeStr(bytes: Buffer, isHuffman: boolean): void
    render(): Buffer[]
  }

  interface Table {
    lookup(index: number): { name: string; value: string }
    add(name: string, value: string, nameBytes: number, valueBytes: number): void
    updateSize(bytes: number): void
  }

  const hpack: {
    decoder: { create(): Decoder }
    encoder: { create(): Encoder }
    table: { create(options: { maxSize: number }): Table }
  }
  export default hpack
}
