import type { Text } from '@codemirror/state'
import { type EditorView, WidgetType } from '@codemirror/view'
import { t } from '@/i18n'
import { copyButton } from '@/lib/markdown/copy'
import { languageOf, languages } from '@/lib/markdown/languages'
import { writesMarkdown } from '../repair/edit'

/** Chooses the language of a block of code, and copies the code. */
export class Tools extends WidgetType {
  constructor(private readonly info: string) {
    super()
  }
  override eq({ info }: Tools) {
    return info === this.info
  }
  override toDOM(view: EditorView) {
    const plainText = t('editor.code.plainText')
    const tools = document.createElement('span')
    tools.className = 'nw-code-tools'
    const choice = document.createElement('select')
    choice.ariaLabel = t('editor.code.language')
    const known = languageOf(this.info)
    choice.append(
      new Option(plainText, ''),
      ...(this.info && !known ? [new Option(this.info, this.info)] : []),
      ...languages.map((one) => new Option(one.name, /^\w+$/.test(one.name) ? one.name.toLowerCase() : one.alias[0])),
    )
    choice.selectedIndex = [...choice.options].findIndex(
      ({ text }) => text === (known?.name ?? (this.info || plainText)),
    )
    choice.onchange = () => {
      const line = view.state.doc.lineAt(view.posAtDOM(tools))
      const from = line.from + /^.*?(?:`{3,}|~{3,})/.exec(line.text)![0].length
      view.dispatch({
        changes: { from, to: line.to, insert: choice.value },
        userEvent: 'input',
        annotations: writesMarkdown,
      })
    }
    tools.append(
      choice,
      copyButton(t('editor.code.copy'), () => codeAt(view.state.doc, view.posAtDOM(tools))),
    )
    return tools
  }
  override ignoreEvent() {
    return true
  }
}

/** The lines between the marks of a block. */
export function codeAt(doc: Text, at: number): string {
  const first = doc.lineAt(at)
  const [, before = '', mark = ''] = /^(.*?)(`{3,}|~{3,})/.exec(first.text) ?? []
  const lines: string[] = []
  for (let number = first.number + 1; number <= doc.lines; number++) {
    const { text } = doc.line(number)
    if (text.replace(/^[\s>]*/, '').startsWith(mark)) break
    lines.push(text.slice(Math.min(before.length, /^[\s>]*/.exec(text)![0].length)))
  }
  return lines.join('\n')
}
