import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'

/** Reports a paste that is too long for its field. Browsers cut it at `maxlength` without a sign. */
export function reportLongPaste({ target: field, clipboardData }: ClipboardEvent): void {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return
  if (field.maxLength < 0 || field.readOnly) return
  const pasted = clipboardData?.getData('text/plain').replaceAll('\r\n', '\n').trimEnd() ?? ''
  const replaced = (field.selectionEnd ?? 0) - (field.selectionStart ?? 0)
  const length = field.value.length - replaced + pasted.length
  if (length > field.maxLength) useNotices().fail(t('paste.cut', { limit: field.maxLength }))
}
