import { t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { alert, button, labelled } from './dom'
import type { Refusal } from './open'

/** Asks for the password of a link. `problem` is why the last try failed. */
export function passwordForm(problem: Refusal, submit: (password: string) => unknown): HTMLFormElement {
  const [label, field] = labelled(t('reader.password'), element('input', ''), 'password')
  field.type = 'password'
  field.required = true
  field.autocomplete = 'off'
  const enter = button(t('reader.enter'))
  const form = element('form', 'mt-6 max-w-sm', label, field)
  if (problem !== 'protected') {
    const message = alert(t(problem === 'tooMany' ? 'reader.tooMany' : 'reader.wrongPassword'))
    message.id = 'problem'
    field.setAttribute('aria-describedby', message.id)
    field.ariaInvalid = 'true'
    form.append(message)
  }
  form.append(enter)
  form.onsubmit = (event) => {
    event.preventDefault()
    enter.disabled = true
    void submit(field.value)
  }
  return form
}
