/** Lets the browser save a file. Only a `File` has a name of its own. */
export function saveFile(content: Blob, name = (content as File).name): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000) // Safari reads it after the click
}

/** The title, without what some systems do not allow in the name of a file. */
export const fileNameOf = (title: string) =>
  title
    .replace(/[/\\:*?"<>|\p{Cc}]/gu, '-')
    .slice(0, 100)
    .replace(/[. ]+$/, '') || 'note'
