// Stands for the two modules with which Excalidraw cuts a font down to the letters of a drawing. They need
// WebAssembly, which the content security policy forbids. So a drawing has the whole file of each alphabet in it.
import { dataAddressOf } from '../files/address'
import worker from './wholeFonts.worker?worker&url'

export const WorkerUrl = new URL(worker, location.href)
export const Commands = { Subset: 'SUBSET' }
export const toBase64 = (font: ArrayBuffer): Promise<string> => dataAddressOf(new Blob([font], { type: 'font/woff2' }))
export const subsetToBase64 = toBase64
