import { computed, watch } from 'vue'
import { useSession } from '@/data/session/store'
import { setLanguage } from '@/i18n'
import { preferredLanguage } from '@/i18n/language'
import { useSettings } from './settings'

/** Keeps the app in the person's language, or else the browser's. Resolves when the first one has loaded or failed. */
export function followLanguage(): Promise<void> {
  const session = useSession()
  const { saved } = useSettings()
  const language = computed(() => {
    const chosen = saved.accountLanguage ?? saved.language
    return preferredLanguage(chosen ? [chosen] : navigator.languages)
  })
  // App.vue reports a file that does not load.
  const show = () => setLanguage(language.value).catch(() => undefined)

  watch(
    () => session.user,
    (user) => {
      if (user) saved.accountLanguage = user.language
    },
  )
  watch(language, show)
  return show()
}
