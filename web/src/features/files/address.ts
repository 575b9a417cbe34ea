/** The content of a file in an address. */
export function dataAddressOf(content: Blob): Promise<string> {
  return new Promise((done, failed) => {
    const reader = new FileReader()
    reader.onload = () => done(reader.result as string)
    reader.onerror = () => failed(reader.error!)
    reader.readAsDataURL(content)
  })
}

/**
 * An address for an image element. A drawing may contain scripts, and a `blob:` address would give them the
 * app's origin when somebody opens the picture in a tab.
 */
export const pictureAddressOf = async (content: Blob): Promise<string> =>
  /^image\/(?!svg)/.test(content.type) ? URL.createObjectURL(content) : dataAddressOf(content)
