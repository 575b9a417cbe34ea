// @vitest-environment jsdom
import { CompletionContext } from '@codemirror/autocomplete'
import { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { expect, it, onTestFinished, vi } from 'vitest'
import { setLanguage } from '@/i18n'
import { renderMarkdown } from '@/lib/markdown/render'
import { noteLanguage } from '@/lib/markdown/syntax'
import { blockCompletion } from './blocks'

/** The text after choosing a block at a slash that ends it. */
function chosen(doc: string, label: string, chooseFiles = () => {}): string {
  const view = new EditorView({ doc, extensions: noteLanguage })
  const complete = blockCompletion({ files: chooseFiles })
  const { from, options } = complete(new CompletionContext(view.state, doc.length, true))!
  const option = options.find((one) => one.label === label)!
  if (typeof option.apply === 'function') option.apply(view, option, from, doc.length)
  view.destroy()
  return view.state.doc.toString()
}

it.each([
  ['Callout', '.callout'],
  ['Foldable section', 'details > summary'],
  ['Highlight', 'mark'],
  ['Footnote', '.footnotes'],
  ['Table', 'table'],
  ['Divider', 'hr'],
])('writes a %s that Read shows as one, also directly below text', (label, element) => {
  expect(renderMarkdown(chosen('Text\n/', label)).querySelector(element)).not.toBeNull()
})

it.each([
  ['- a\n- /', 'Task', '- a\n- [ ] '],
  ['- a\n  - [ ] /', 'Numbered list', '- a\n  1. '],
  ['1. a\n2. /', 'Heading', '1. a\n## '],
  ['1. a\n2. /', 'Upload a picture or file', '1. a\n2. '],
  ['- [ ] /', 'Highlight', '- [ ] ==Text=='],
  ['- a\n  - /', 'Code', '- a\n  \n  ```\n  \n  ```'],
  ['1. a\n   /', 'Code', '1. a\n   \n   ```\n   \n   ```'],
  ['> /', 'Callout', '> > [!tip]\n> > '],
])('in %j, %s gives %j', (before, label, after) => expect(chosen(before, label)).toBe(after))

it.each(['- a /', '# /', '```\n  /'])('offers nothing in %j', (doc) => {
  const context = new CompletionContext(EditorState.create({ doc, extensions: noteLanguage }), doc.length, true)
  expect(blockCompletion({})(context)).toBeNull()
})

it('gives a new footnote a free number', () => {
  expect(chosen('a[^1]\n\n/', 'Footnote')).toBe('a[^1]\n\nText[^2]\n\n[^2]: Footnote')
})

it('asks for files to upload, and removes the slash', () => {
  const chooseFiles = vi.fn()
  expect(chosen('/', 'Upload a picture or file', chooseFiles)).toBe('')
  expect(chooseFiles).toHaveBeenCalledOnce()
})

it.each([
  ['/todo', 'Task'],
  ['/to-do', 'Task'],
  ['/h1', 'Large heading'],
  ['/heading 3', 'Small heading'],
  ['/head', 'Heading'],
  ['/image', 'Upload a picture or file'],
  ['/bullet', 'List'],
  ['/list', 'List'],
  ['/toggle', 'Foldable section'],
  ['/uberschrift', 'Überschrift', 'de'],
  ['/tabelle', 'Tabelle', 'de'],
  ['/heading', 'Überschrift', 'de'],
])('offers for %s first: %s', async (doc, label, language = 'en') => {
  await setLanguage(language)
  onTestFinished(() => setLanguage('en'))
  const context = new CompletionContext(EditorState.create({ doc }), doc.length, true)
  expect(blockCompletion({})(context)!.options[0]!.label).toBe(label)
})
