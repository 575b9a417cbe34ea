import { EditorState, type Extension } from '@codemirror/state'
import { t } from '@/i18n'

/** Translates what CodeMirror says to screen readers. It replaces each $ by a number. */
export const phrases = (): Extension =>
  EditorState.phrases.of({
    'current match': t('editor.phrases.currentMatch'),
    'on line': t('editor.phrases.onLine'),
    'replaced match on line $': t('editor.phrases.replacedOne', { line: '$' }),
    'replaced $ matches': t('editor.phrases.replacedAll', { number: '$' }),
    Completions: t('editor.phrases.completions'),
  })
