import { type AsyncComponentLoader, type Component, computed, type ComputedRef, defineAsyncComponent, h, shallowRef, useTemplateRef } from 'vue'
import { loadAhead } from '@/ui/loadAhead'
import PartMissing from './PartMissing.vue'

const loaders: AsyncComponentLoader[] = []

/** Call it when the first page shows. */
export const loadPartsAhead = (): void => loaders.forEach(loadAhead)

/**
 * A component that loads when it is needed, or soon after the first page, so that notes open
 * offline, too. If loading fails, the person sees an error and can try again.
 */
export function latePart<T extends Component>(loader: AsyncComponentLoader<T>): T {
  const retry = shallowRef<() => void>()
  loaders.push(loader)
  return defineAsyncComponent({
    loader,
    loadingComponent: () => retry.value && h(PartMissing, { onRetry: retry.value }),
    onError: (_, again) => {
      retry.value = () => {
        retry.value = undefined
        again()
      }
    },
  })
}

/**
 * The late component behind this template ref; null until it has loaded. Before that, Vue sets the
 * ref to the placeholder.
 */
export function useLatePart<T extends object>(name: string): ComputedRef<T | null> {
  const named = useTemplateRef<T>(name)
  return computed(() => (named.value instanceof Node ? null : named.value))
}
