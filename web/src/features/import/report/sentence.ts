import { t } from '@/i18n'
import type { Problem } from './problem'

/** Describes a problem in the person's language. */
export const sentenceOf = ({ why, cause, detail }: Problem): string =>
  cause ? t(`import.cause.${cause}`, { detail }) : (detail ?? t(`import.why.${why}`))
