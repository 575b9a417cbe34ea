/** The size of a picture as it is shown; undefined for other files. */
export async function sizeOfPicture(content: Blob): Promise<{ width: number; height: number } | undefined> {
  if (!content.type.startsWith('image/')) return undefined
  if (content.type === 'image/svg+xml') return sizeOfDrawing(content)
  try {
    const picture = await createImageBitmap(content)
    const { width, height } = picture
    picture.close() // its pixels would stay in memory for a while
    return { width, height }
  } catch {
    return undefined // this browser cannot show it
  }
}

/** Browsers make no bitmap of a drawing. Its first element says how large it is. */
async function sizeOfDrawing(content: Blob): Promise<{ width: number; height: number } | undefined> {
  const start = new Uint8Array(await content.slice(0, 8 << 10).arrayBuffer())
  const tag = /<svg\s[^>]*/.exec(String.fromCharCode(...start))?.[0]
  if (!tag) return undefined
  const pixels = (name: string) => Number(new RegExp(`\\s${name}=["']([\\d.]+)(?:px)?["']`).exec(tag)?.[1])
  const [, , boxWidth = 300, boxHeight = 150] = /\sviewBox=["']\s*([^"']*)/.exec(tag)?.[1]?.split(/[\s,]+/).map(Number) ?? []
  const width = pixels('width') || boxWidth
  const height = pixels('height') || (width * boxHeight) / boxWidth
  const inRange = (length: number) => Math.min(Math.max(Math.round(length) || 1, 1), 99_999)
  return { width: inRange(width), height: inRange(height) }
}
