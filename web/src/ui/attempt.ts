import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import { copyText } from './clipboard'
import { explain } from './failure'
import { useNotices } from './notices'
import { traceUrl } from './traces'

/** Returns a function that runs an action. If the action fails, it says why and returns false. */
export function useAttempt(): (action: () => Promise<unknown>) => Promise<boolean> {
  const notices = useNotices()
  return async (action) => {
    try {
      await action()
      return true
    } catch (err) {
      if (!(err instanceof ApiError)) throw err
      const { text, fault } = explain(err)
      const words = `${t('error.title.action')}. ${text}`
      const trace = traceUrl(err.recordedTrace)
      if (trace) notices.fail(words, { label: t('common.showTrace'), run: () => open(trace, '_blank', 'noopener,noreferrer') })
      else if (fault) {
        notices.fail(`${words} ${t('error.trace', { id: err.traceId })}`, {
          label: t('error.copyTrace'),
          run: async () => (await copyText(err.traceId)) && notices.show(t('common.copied')),
        })
      } else notices.fail(words)
      return false
    }
  }
}
