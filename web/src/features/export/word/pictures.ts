import { type Size, widthAt } from './paper'
import { cellWidthAt } from './tables'

/** A picture that is drawn again has so many dots for each pixel on the page: 288 dpi. */
const density = 3

/** In pixels. The tallest picture leaves this room for a heading. */
const headroom = 100

/**
 * Sizes the pictures and diagrams for the page, and returns them as data addresses in formats that Word shows.
 * Their keys replace their addresses, because the library is slow to parse long attributes.
 */
export async function takePictures(body: HTMLElement, room: Size): Promise<Record<string, string>> {
  const pictures: Record<string, string> = {}
  for (const [at, element] of body.querySelectorAll('img').entries()) {
    const image = new Image()
    image.src = inLightColours(element.src)
    await image.decode()
    const size = sizeOf(element, image, room)
    pictures[at] = forWord(image, size)
    Object.assign(element, size, { src: at })
  }
  return pictures
}

const isDrawing = (address: string) => address.startsWith('data:image/svg')

/** A drawing may follow the dark theme, but the page is white. */
function inLightColours(address: string): string {
  if (!isDrawing(address)) return address
  const [head = '', data = ''] = address.split(',')
  const light = (source: string) =>
    source
      .replace(/\(\s*prefers-color-scheme:\s*dark\s*\)/g, '(width: 0)')
      .replace(/color-scheme:\s*light dark/g, 'color-scheme: light')
  if (head.endsWith('base64')) return `${head},${btoa(light(atob(data)))}`
  return `${head},${encodeURIComponent(light(decodeURIComponent(data)))}`
}

function sizeOf(element: HTMLImageElement, image: HTMLImageElement, room: Size): Size {
  const widest = cellWidthAt(element) ?? widthAt(element, room.width)
  const own = Number(element.getAttribute('width')) || image.naturalWidth || widest
  const ratio = image.naturalHeight / image.naturalWidth || Number(element.getAttribute('height')) / own || 1
  const chosen = element.parentElement!.dataset.width ?? ''
  const wanted = parseFloat(chosen) * (chosen.endsWith('%') ? widest / 100 : 1) || own
  const width = Math.min(wanted, widest, (room.height - headroom) / ratio)
  return { width: Math.round(width) || 1, height: Math.round(width * ratio) || 1 }
}

/** Every Word shows PNG, JPEG and GIF, but not every one turns a picture as its Exif data says. */
function forWord(image: HTMLImageElement, size: Size): string {
  const bytes = isDrawing(image.src) ? '' : atob(image.src.split(',')[1]!)
  const isPhoto = bytes.startsWith('\xff\xd8')
  const isKnown = isPhoto || /^(?:\x89PNG|GIF8)/.test(bytes)
  if (isKnown && !bytes.includes(isPhoto ? 'Exif\0' : 'eXIf')) return image.src
  const scale = bytes ? Math.min(density, image.naturalWidth / size.width) : density
  const canvas = document.createElement('canvas')
  canvas.width = Math.ceil(size.width * scale)
  canvas.height = Math.ceil(size.height * scale)
  const pen = canvas.getContext('2d')!
  pen.imageSmoothingQuality = 'high'
  pen.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.toDataURL(isPhoto ? 'image/jpeg' : 'image/png')
}
