/** The Exif tags for the camera's maker, its model, and the list of GPS data. */
const telling = [0x010f, 0x0110, 0x8825]
/** In bytes. Larger pictures are not read into memory. */
const largest = 64 << 20

/**
 * Whether a picture says where it was taken or with which camera. All formats embed Exif as a TIFF
 * header and XMP as text, so this searches for both. A screenshot has Exif too, but none of these tags.
 */
export async function hasCameraData(content: Blob): Promise<boolean> {
  if (!content.type.startsWith('image/') || content.size > largest) return false
  const bytes = await content.arrayBuffer()
  const text = new TextDecoder('latin1').decode(bytes) // one character for each byte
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
