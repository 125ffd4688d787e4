/** The status codes of gRPC, and the HTTP statuses that they stand for (`google/rpc/code.proto`). */

/** in the order of their numbers */
const STATUSES = {
  OK: 200,
  CANCELLED: 499,
  UNKNOWN: 500,
  INVALID_ARGUMENT: 400,
  DEADLINE_EXCEEDED: 504,
  NOT_FOUND: 404,
  ALREADY_EXISTS: 409,
  PERMISSION_DENIED: 403,
  RESOURCE_EXHAUSTED: 429,
  FAILED_PRECONDITION: 400,
  ABORTED: 409,
  OUT_OF_RANGE: 400,
  UNIMPLEMENTED: 501,
  INTERNAL: 500,
  UNAVAILABLE: 503,
  DATA_LOSS: 500,
  UNAUTHENTICATED: 401,
}

export type GrpcCode = keyof typeof STATUSES

/** The index of a code is its number. */
export const GRPC_CODES = Object.keys(STATUSES) as GrpcCode[]

/** stands in the name of a gRPC call where that of an HTTP call has its method: `GRPC /shop.Cart/Add` */
export const GRPC_METHOD = 'GRPC'

/** for the statuses that several codes stand for, or none */
const PREFERRED: Record<number, GrpcCode> = {
  400: 'INVALID_ARGUMENT',
  408: 'DEADLINE_EXCEEDED',
  409: 'ABORTED',
  500: 'INTERNAL',
  502: 'UNAVAILABLE',
}

export const statusOfCode = (code: GrpcCode): number => STATUSES[code]

/** Returns the code with which a gRPC server says what an HTTP server says with this status. */
export const codeOfStatus = (status: number): GrpcCode =>
  PREFERRED[status] ??
  GRPC_CODES.find((code) => STATUSES[code] === status) ??
  (status < 500 ? 'FAILED_PRECONDITION' : 'UNKNOWN')
