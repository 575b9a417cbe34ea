import { t } from '@/i18n'
import { assistantMark } from '@/lib/merging/author'
import { usePeople } from './store'

interface Writer {
  id: string
  name?: string
  assistant?: boolean
}

/** Who made an edit that a session reports. */
export const writerOf = (by: string): Writer => ({ id: by.replace(assistantMark, ''), assistant: by.endsWith(assistantMark) })

/** Returns a function that names who wrote something: a person, or their assistant. */
export function useWriterName() {
  const people = usePeople()
  return ({ id, name, assistant }: Writer): string => {
    const person = people.label({ id, name })
    return assistant ? t('common.assistant', { name: person }) : person
  }
}
