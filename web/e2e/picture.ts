import type { Locator } from 'playwright-core'
import type { Person } from './world'

/** A file that somebody chooses. */
export interface Chosen {
  name: string
  mimeType: string
  buffer: Buffer
}

/** A film of a few frames, recorded by the browser. */
export async function film({ page }: Person, name: string): Promise<Chosen> {
  const bytes = await page.evaluate(async () => {
    const canvas = document.createElement('canvas')
    const pen = canvas.getContext('2d')!
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/webm;codecs=vp8' })
    const parts: Blob[] = []
    recorder.ondataavailable = ({ data }) => parts.push(data)
    recorder.start(50)
    pen.fillStyle = '#2f6fb3'
    while (parts.filter(({ size }) => size).length < 3) {
      pen.fillRect(0, 0, canvas.width, canvas.height)
      await new Promise(requestAnimationFrame)
    }
    await new Promise((stopped) => {
      recorder.onstop = stopped
      recorder.stop()
    })
    return [...new Uint8Array(await new Blob(parts).arrayBuffer())]
  })
  return { name, mimeType: 'video/webm', buffer: Buffer.from(bytes) }
}

/** Hands a file to an element, as the browser does when somebody pastes or drops it there. */
export function hand(
  to: Locator,
  how: 'paste' | 'drop',
  { name, mimeType, buffer }: Chosen,
  texts: Record<string, string> = {},
): Promise<void> {
  return to.evaluate(
    (element, { how, name, type, bytes, texts }) => {
      const data = new DataTransfer()
      data.items.add(new File([new Uint8Array(bytes)], name, { type }))
      for (const [format, text] of Object.entries(texts)) data.setData(format, text)
      const { right, top } = element.getBoundingClientRect()
      const event = { bubbles: true, cancelable: true }
      element.dispatchEvent(how === 'paste' ? new ClipboardEvent(how, { ...event, clipboardData: data }) : new DragEvent(how, { ...event, dataTransfer: data, clientX: right - 1, clientY: top + 5 }))
    },
    { how, name, type: mimeType, bytes: [...buffer], texts },
  )
}

/** A picture with a line through it, drawn by the browser. */
export async function picture({ page }: Person, name: string): Promise<Chosen> {
  const drawn = await page.evaluate(() => {
    const canvas = document.createElement('canvas')
    ;[canvas.width, canvas.height] = [640, 240]
    const pen = canvas.getContext('2d')!
    pen.fillStyle = '#dce7f5'
    pen.fillRect(0, 0, 640, 240)
    pen.lineWidth = 6
    pen.strokeStyle = '#2f6fb3'
    pen.moveTo(20, 200)
    pen.bezierCurveTo(200, 180, 300, 20, 620, 40)
    pen.stroke()
    return canvas.toDataURL('image/png').split(',')[1]!
  })
  return { name, mimeType: 'image/png', buffer: Buffer.from(drawn, 'base64') }
}
