import { useRouter } from 'vue-router'
import { useCurrentList } from '@/data/cache/currentList'

/** Returns a function that leads to the page from which the person came to this note, or else to the list. */
export function useBack(): () => void {
  const router = useRouter()
  const currentList = useCurrentList()
  return () => {
    const { back } = router.options.history.state
    const previous = typeof back === 'string' ? router.resolve(back) : undefined
    const isElsewhere = previous && !previous.meta.anonymous && previous.path !== router.currentRoute.value.path
    if (isElsewhere) router.back()
    else void router.push(currentList.location)
  }
}
