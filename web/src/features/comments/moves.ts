import type { Thread } from '@/api/gen/note'
import { t } from '@/i18n'
import type { Question } from '@/ui/question'
import { isPending } from './suggestions'

/** The suggestions that are accepted with one, to complete its moves, and the moved words that none puts back. */
export function otherHalves(id: string, threads: readonly Thread[]): { halves: Thread[]; removed: string[] } {
  const byId = new Map(threads.map((thread) => [thread.id, thread]))
  const all = new Set(threads.filter((thread) => thread.id === id))
  const removed: string[] = []
  for (const { moves = [] } of all) {
    for (const { words, threadId = '' } of moves) {
      const half = byId.get(threadId)
      if (half && isPending(half) && !half.outdated) all.add(half)
      else if (!half?.accepted) removed.push(words)
    }
  }
  return { halves: [...all].slice(1), removed }
}

/** For the refusal `removes-moved`. It may be newer than the threads, and then the question names all moved words. */
export function questionOfRemoval(id: string, threads: readonly Thread[]): Question {
  const { removed } = otherHalves(id, threads)
  const moved = threads.find((thread) => thread.id === id)?.moves?.map(({ words }) => words) ?? []
  const words = (removed.length ? removed : moved).slice(0, 3).join(' … ')
  return {
    title: t('suggestions.moved.title'),
    body: t('suggestions.moved.body', { words }),
    confirm: t('suggestions.moved.confirm'),
  }
}
