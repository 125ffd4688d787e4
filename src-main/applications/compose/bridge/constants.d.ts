/** `stand-in.ts` as one module. The bundler puts it in. */
declare const STAND_IN_SCRIPT: string
