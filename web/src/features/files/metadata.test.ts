import { expect, it } from 'vitest'
import { hasCameraData } from './metadata'

const rest = '\0'.repeat(10)

it.each([
  ['a place', `\xff\xd8Exif\0\0MM\0*\0\0\0\x08\0\x01\x88\x25${rest}`, true],
  ['a camera', `\x89PNGeXIfII*\0\x08\0\0\0\x02\0\x12\x01${rest}\x0f\x01${rest}`, true],
  ['a place in XMP', '<rdf:Description exif:GPSLatitude="38,42N"/>', true],
  ['only its orientation', `Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12${rest}`, false],
  ['a header that is cut off', 'MM\0*\0\0\0\x08\0\x05\x88\x25', false],
  ['pixels that look like a header', 'MM\0*\xff\xff\xff\xffII*\0', false],
])('finds whether a picture with %s has camera data', async (_, bytes, want) => {
  expect(await hasCameraData(new Blob([Uint8Array.from(bytes, (one) => one.charCodeAt(0))], { type: 'image/jpeg' }))).toBe(want)
})

it.each([
  ['video/mp4', '\xa9xyz+52.5+13.4/', true],
  ['video/quicktime', 'com.apple.quicktime.location.ISO6709', true],
  ['video/mp4', `\xa9xyz+52.5+13.4/ stsd${rest}\0\0gpmd`, false],
  ['video/webm', '\xa9xyz+52.5+13.4/', false],
  ['image/tiff', `MM\0*\0\0\0\x08\0\x01\x88\x25${rest}`, false],
])('reports the place in %s only if the server removes it: %j', async (type, bytes, want) => {
  expect(await hasCameraData(new Blob([Uint8Array.from(bytes, (one) => one.charCodeAt(0))], { type }))).toBe(want)
})
