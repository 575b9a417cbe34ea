/** A tar archive of files by their paths. */
export function tarOf(files: Record<string, string | Uint8Array>): Uint8Array {
  const blocks = Object.entries(files).flatMap(([path, content]) => {
    const [header, bytes] = [Buffer.alloc(512), Buffer.from(content)]
    header.write(path)
    header.write(bytes.length.toString(8), 124)
    header.write('14556666600', 136)
    return [header, bytes, Buffer.alloc(-bytes.length & 511)]
  })
  return Buffer.concat([...blocks, Buffer.alloc(1024)])
}
