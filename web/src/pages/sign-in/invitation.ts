import { useQuery } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { ours } from '@/api/base'
import { openInvitation } from '@/api/people'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '@/data/runtime'
import { codeIn } from '@/data/session/codes'

const storageKey = ours('nw-invitation')

/**
 * The invitation whose link has opened this tab. Its code leaves the address bar, where other people could read
 * or copy it, and stays in the tab's storage until it is used or has ended.
 */
export function useInvitation() {
  const route = useRoute()
  const router = useRouter()
  const { anonymous } = useRuntime()
  const given = ref(sessionStorage.getItem(storageKey) ?? '')
  const forget = () => sessionStorage.removeItem(storageKey)

  watch(
    () => codeIn(route.hash, 'invitation'),
    (code) => {
      if (!code) return
      given.value = code
      sessionStorage.setItem(storageKey, code)
      void router.replace({ path: route.path, query: route.query })
    },
    { immediate: true },
  )

  const check = useQuery({
    queryKey: computed(() => ['invitation', given.value]),
    queryFn: () => openInvitation(anonymous, given.value),
    enabled: computed(() => given.value !== ''),
    retry: false,
    gcTime: 0,
  })
  /** Other errors leave the decision to the sign-up. */
  const hasEnded = computed(() => !!check.error.value && apiErrorOf(check.error.value).code === 'invitation-invalid')
  watch(hasEnded, (ended) => ended && forget())

  return {
    code: computed(() => (hasEnded.value ? '' : given.value)),
    details: check.data,
    isChecking: check.isLoading,
    hasEnded,
    forget,
  }
}
