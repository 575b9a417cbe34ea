import { element } from '@/ui/element'

export const button = (label: string) =>
  element('button', 'touch mt-4 min-h-10 rounded-md bg-accent px-4 font-medium text-accent-text disabled:opacity-60', label)

/** A labelled input, as the two elements in their order. */
export function labelled<F extends HTMLInputElement | HTMLTextAreaElement>(text: string, field: F, id: string): [HTMLLabelElement, F] {
  field.id = id
  field.classList.add('field')
  const label = element('label', 'mb-1 block font-medium', text)
  label.htmlFor = id
  return [label, field]
}

/** A message that is read out at once. */
export function alert(text: string): HTMLElement {
  const made = element('p', 'mt-2 text-danger', text)
  made.role = 'alert'
  return made
}

export function quietButton(label: string, onClick: () => void): HTMLButtonElement {
  const made = element('button', 'row shrink-0 font-medium text-accent', label)
  made.onclick = onClick
  return made
}

/** A navigation with a name. */
export function landmark(label: string, className: string, ...content: (Node | string)[]): HTMLElement {
  const made = element('nav', className, ...content)
  made.ariaLabel = label
  return made
}
