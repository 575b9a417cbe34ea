// Recognises the blocks of code that are tables or boards. It needs no parser, so that lists can use it.

export const viewLanguage = 'base'

/** Whether the words behind an opening fence make a view. */
export const isViewInfo = (info: string): boolean => info.trim().split(/\s/, 1)[0] === viewLanguage

/** `from` and `to` are around a view's lines, with its fences. */
interface Place {
  from: number
  to: number
  /** It is indented, or in a list or a quote. */
  isNested: boolean
}

const fenceLine = /^([ \t>]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}(?=[^`\n]*$)|~{3,})(.*)/gm

export function findViews(text: string): Place[] {
  const views: Place[] = []
  if (!text.includes(viewLanguage)) return views
  let open: (Place & { fence: string }) | undefined
  for (const { 0: line, 1: prefix, 2: fence = '', 3: info = '', index } of text.matchAll(fenceLine)) {
    if (!open) {
      open = { from: index, to: text.length, isNested: !!prefix, fence }
      if (isViewInfo(info)) views.push(open)
    } else if (fence.startsWith(open.fence) && !info.trim()) {
      open.to = index + line.length
      open = undefined
    }
  }
  return views
}

/** Whether a text has a view that both Write and Read draw. */
export const hasView = (text: string): boolean => findViews(text).some(({ isNested }) => !isNested)

/** Whether such a view has the children of its own note. */
export const showsChildren = (text: string): boolean =>
  findViews(text).some(({ from, to, isNested }) => !isNested && text.slice(from, to).includes('this.file.folder'))

/** The settings of each view, without the signs of a list or a quote around it. */
export const settingsIn = (text: string): string[] =>
  findViews(text).map(({ from, to }) => {
    const [fence = '', ...lines] = text.slice(from, to).split('\n')
    const indent = fence.search(/[`~]/)
    return lines
      .slice(0, -1)
      .map((line) => line.slice(indent))
      .join('\n')
      .trimEnd()
  })

/** How many blocks above the one at a place have the same settings. */
export const twinsAt = (all: string[], at: number): number => all.slice(0, at).filter((one) => one === all[at]).length

/** Replaces each view, with its fences. */
export function replaceViews(text: string, replace: (view: string) => string): string {
  let [result, done] = ['', 0]
  for (const { from, to } of findViews(text)) {
    result += text.slice(done, from) + replace(text.slice(from, to))
    done = to
  }
  return result + text.slice(done)
}

/** The blocks of rendered Markdown that are views. */
export function viewsIn(content: ParentNode): { block: Element; source: string }[] {
  return [...content.querySelectorAll('pre > code')]
    .filter((code) => isViewInfo(code.className.split('language-')[1] ?? ''))
    .map((code) => ({ block: code.parentElement!, source: code.textContent.trimEnd() }))
}
