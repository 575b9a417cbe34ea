import { useRouter } from 'vue-router'
import { useSettings } from '../layout/settings'

/** Returns a function that opens a note of a tree, which needs no list beside it. */
export function useOpening() {
  const router = useRouter()
  const settings = useSettings()
  return async (id: string) => {
    await router.push({ name: 'note', params: { id } })
    history.replaceState({ ...history.state, fromList: false }, '') // the note may have been open beside a list
    settings.saved.listBeside = false
  }
}
