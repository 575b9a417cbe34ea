import { t } from '@/i18n'
import { askingOn, type Question } from '@/ui/question'

const question = (): Question => ({
  title: t('editor.withheld.titleOfUnseen'),
  body: t('editor.withheld.body'),
  confirm: t('editor.withheld.confirm'),
})

/** Sends an edit. If it would show withheld text to visitors, it is sent again once the person agrees. */
export function askingBeforeShowing<T>(edit: (showWithheld?: true) => Promise<T>): Promise<T> {
  return askingOn('shows-withheld', question, edit)
}
