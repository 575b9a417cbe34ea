import { ApiError } from '@/api/problem'
import { findText, locale, t } from '@/i18n'

/** Ordinary answers, by status, with the key below `error` of what they mean. */
const ordinary: Record<number, string> = { 0: 'unreachable', 403: 'forbidden', 404: 'notFound', 408: 'unavailable', 412: 'stale', 413: 'tooLarge', 429: 'tooMany', 502: 'unavailable', 503: 'unavailable', 504: 'unavailable' }

/**
 * Why a request failed, and what to do. `fault` means that the program is to blame, so that somebody may
 * want to look at the trace.
 */
export function explain(error: ApiError): { text: string; fault: boolean } {
  if (error.tooLargeFor) {
    const { proxy, bytes } = error.tooLargeFor
    const size = new Intl.NumberFormat(locale.value, { style: 'unit', unit: 'megabyte', maximumSignificantDigits: 2 }).format(bytes / 1e6)
    return { text: t('error.tooLargeForProxy', { proxy: proxy && ` (${proxy})`, size }), fault: false }
  }
  const reason = findText(`reasons.${error.code}`)
  if (reason) return { text: reason, fault: false }
  const key = ordinary[error.status]
  if (key) return { text: t(`error.${key}`), fault: false }
  return { text: (error.status < 500 && error.detail) || t('error.internal'), fault: true }
}

/** Returns an ApiError; throws any other error again, because it is a defect of this program. */
export function apiErrorOf(err: unknown): ApiError {
  if (err instanceof ApiError) return err
  throw err
}
