import './host'

/** Stands for `features/import/read/base64.ts`, much faster. */
export const bytesOf = (base64: string) => Uint8Array.fromBase64(base64)
