import { hasTyped } from '@/ui/fold'

/** A person or a group that a note can be shared with. */
export interface Recipient {
  id: string
  name: string
  detail: string
  group: boolean
}

const maxGroups = 5

/** The results for a text, from the narrowest audience to the widest. */
export function recipientsFor(text: string, people: Recipient[], groups: Recipient[], all: Recipient): Recipient[] {
  const matches = ({ name }: Recipient) => hasTyped(name, text)
  const byName = groups.filter(matches).sort((a, b) => Number(isTyped(b, text)) - Number(isTyped(a, text)))
  return [...people, ...byName.slice(0, maxGroups), ...[all].filter(matches)]
}

/** Whether Enter may choose a result that the person has not moved to. A group needs its whole name. */
export const isTyped = (one: Recipient, text: string): boolean =>
  !one.group || (hasTyped(one.name, text) && hasTyped(text, one.name))
