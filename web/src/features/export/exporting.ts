import { nextTick, onScopeDispose, ref } from 'vue'
import { ApiError, unreachable } from '@/api/problem'
import { t } from '@/i18n'
import { fileNameOf, saveFile } from '@/ui/file'
import { useRuntime } from '@/data/runtime'
import { type Chapter, sectionsOf } from '../reader/document'
import { printSections, shownImages } from '../reader/print'
import { markdownFileOf } from './download'
import { htmlFileOf } from './html'
import { chaptersOf } from './tree'

export type Format = 'word' | 'html' | 'markdown' | 'print'
type Top = Chapter & { id: string }

const wordType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'
const loadWord = () => import('./word/word').catch(() => Promise.reject(unreachable('')))

/** Exports a note for a dialog, and then closes that. Closing it earlier cancels the export. */
export function useExporting(close: () => void) {
  const { notes, send } = useRuntime()
  /** In words; empty while nothing runs. */
  const progress = ref('')
  const failure = ref<ApiError | 'defect'>()
  const cancel = new AbortController()
  const { signal } = cancel
  onScopeDispose(() => cancel.abort())

  /** Lets the browser show the words before the work goes on. A hidden page draws no frames. */
  async function report(words: string): Promise<void> {
    progress.value = words
    if (!document.hidden) await new Promise((shown) => requestAnimationFrame(() => setTimeout(shown)))
    signal.throwIfAborted()
  }

  async function collect(top: Top, below: boolean, wanted?: Set<string>): Promise<HTMLElement[]> {
    const tree = below ? await chaptersOf(notes, top, signal) : top
    const sections = await sectionsOf(tree, wanted, (at, all) => report(t('export.reading', { at, all })))
    await report(t('export.writing'))
    return sections
  }

  function save(file: Blob, { title }: Top, extension: string): void {
    signal.throwIfAborted()
    saveFile(file, `${fileNameOf(title)}.${extension}`)
    close()
  }

  const formats: Record<Format, (top: Top, below: boolean) => Promise<void>> = {
    async word(top, below) {
      const { wordFileOf } = await loadWord()
      const bytes = await wordFileOf(top.title, await collect(top, below))
      save(new Blob([bytes], { type: wordType }), top, 'docx')
    },
    async html(top, below) {
      const file = await htmlFileOf(top.title, await collect(top, below))
      save(file, top, 'html')
    },
    async markdown(top, below) {
      const { file, extension } = await markdownFileOf(send, top, below, signal)
      save(file, top, extension)
    },
    async print(top, below) {
      const sections = await collect(top, below, shownImages())
      close()
      await nextTick() // an open dialog cuts the page off
      printSections(sections)
    },
  }

  async function run(format: Format, top: Top, below: boolean): Promise<void> {
    if (progress.value) return
    failure.value = undefined
    progress.value = t('export.starting')
    try {
      await formats[format](top, below)
    } catch (err) {
      if (signal.aborted) return
      failure.value = err instanceof ApiError ? err : 'defect'
      if (!(err instanceof ApiError)) throw err // so that the app reports it
    } finally {
      progress.value = ''
    }
  }

  return { progress, failure, run }
}
