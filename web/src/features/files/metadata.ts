/** The Exif tags for the camera's maker, its model, and the list of GPS data. */
const telling = [0x010f, 0x0110, 0x8825]
/** In bytes. Larger pictures are not read into memory. */
const largest = 64 << 20

/** The types from which the server removes such data. */
const [pictures, videos] = [/^image\/(?:jpeg|png|webp|avif|hei[cf])$/, /^video\/(?:mp4|quicktime|3gpp2?|x-m4v)$/]
/** In bytes. A video has its metadata at one of its ends. */
const videoEnd = 2 << 20
const placeInVideo = /©xyz|loci\0|quicktime\.location\.ISO6709/
/** The formats in which action cameras and drones record their route. That stays. */
const route = /stsd[^]{12}(?:gpmd|camm|djmd|rtmd)/

/** One character for each byte. */
const latin1 = (bytes: ArrayBuffer) => new TextDecoder('latin1').decode(bytes)

async function videoHasPlace(video: Blob): Promise<boolean> {
  const text = latin1(await new Blob([video.slice(0, videoEnd), video.slice(-videoEnd)]).arrayBuffer())
  return placeInVideo.test(text) && !route.test(text)
}

/**
 * Whether the server removes a place or a camera from a file. All formats of pictures embed Exif as a TIFF
 * header and XMP as text, so this searches for both. A screenshot has Exif too, but none of these tags.
 */
export async function hasCameraData(content: Blob): Promise<boolean> {
  if (videos.test(content.type)) return videoHasPlace(content)
  if (!pictures.test(content.type) || content.size > largest) return false
  const bytes = await content.arrayBuffer()
  const text = latin1(bytes)
  if (/exif:GPS|tiff:(?:Make|Model)/.test(text)) return true
  return [...text.matchAll(/MM\0\*|II\*\0/g)].some(({ index }) => tagsOf(new DataView(bytes, index)).some((tag) => telling.includes(tag)))
}

/** The tags in the first list of a TIFF header. None if the bytes only happen to look like one. */
function tagsOf(tiff: DataView): number[] {
  if (tiff.byteLength < 8) return []
  const little = tiff.getUint8(0) === 0x49
  const list = tiff.getUint32(4, little)
  const count = list + 2 <= tiff.byteLength ? tiff.getUint16(list, little) : 0
  if (count > 200 || list + 2 + 12 * count > tiff.byteLength) return []
  return Array.from({ length: count }, (_, entry) => tiff.getUint16(list + 2 + 12 * entry, little))
}
