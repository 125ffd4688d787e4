/** `ambassador.ts` as one module. The bundler puts it in. */
declare const AMBASSADOR_SCRIPT: string
