import { useI18n } from 'vue-i18n'
import { usePeople } from './store'

/** Returns a function that names who wrote something: a person, or their assistant. */
export function useWriterName() {
  const people = usePeople()
  const { t } = useI18n()
  return ({ id, name, assistant }: { id: string; name?: string; assistant?: boolean }): string => {
    const person = people.label({ id, name })
    return assistant ? t('common.assistant', { name: person }) : person
  }
}
