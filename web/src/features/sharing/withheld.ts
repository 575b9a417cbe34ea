import { t } from '@/i18n'
import { askingOn, type Question } from '@/ui/question'

const question = (body: string): Question => ({
  title: t('editor.withheld.titleOfUnseen'),
  body,
  confirm: t('editor.withheld.confirm'),
})

/** Sends an edit. If it would show withheld text to visitors, it is sent again once the person agrees. */
export function askingBeforeShowing<T>(
  edit: (showWithheld?: true) => Promise<T>,
  reason = t('editor.withheld.body'),
): Promise<T> {
  return askingOn('shows-withheld', () => question(reason), edit)
}
