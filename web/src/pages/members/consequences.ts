import type { UserLinks } from '@/api/gen/user'
import { t } from '@/i18n'
import type { Action } from './actions'

export const endsLinks = (action?: Action): boolean =>
  action === 'deactivate' || action === 'leave' || action === 'delete'

/** What an action does to a person's public links and sites. Without `theirs`, it says what holds for anybody. */
export function publicConsequences(action: Action, theirs?: UserLinks): string[] {
  if (!endsLinks(action)) return []
  const all: string[] = []
  if (!theirs) all.push(t('sites.pauseWithPerson'))
  if (theirs?.links) all.push(t('links.endWithPerson', theirs.links))
  if (theirs?.sites.length) all.push(t('sites.pauseWithNames', { names: theirs.sites.join(', ') }))
  if (theirs?.sites.length && action === 'deactivate') all.push(t('sites.resumeWithPerson'))
  // Also a person without a site of their own can have the pages of one that is paused.
  if (action === 'leave') all.push(t('sites.pagesGoToSuccessor'))
  return all
}
