import { useRouter } from 'vue-router'
import { useCurrentList } from '@/data/cache/currentList'

/** Returns a function that leads to the page from which the person came to this note, or else to the list. */
export function useBack(): () => void {
  const router = useRouter()
  const currentList = useCurrentList()
  return function goBack() {
    const { back } = router.options.history.state
    if (typeof back !== 'string' || router.resolve(back).meta.anonymous) return void router.push(currentList.location)
    // A heading of the same note has an entry of its own.
    const stop = router.afterEach((to, from) => {
      stop()
      if (to.path === from.path) goBack()
    })
    router.back()
  }
}
