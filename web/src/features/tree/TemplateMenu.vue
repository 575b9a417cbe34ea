<script setup lang="ts">
import { ChevronDown, LayoutTemplate } from '@lucide/vue'
import { useQuery } from '@tanstack/vue-query'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuLabel, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useCreating } from './creating'
import { templateTag } from './templateTag'

const TemplatePlace = defineAsyncComponent(() => import('./TemplatePlace.vue'))

/** Offers the templates that the person sees, for a new note below `parent`. Without one, it asks for the place. */
const props = defineProps<{ parent?: { id: string } }>()
const { notes } = useRuntime()
const creating = useCreating()
const fields = { date: '{{date}}', name: '{{name}}' }
const open = ref(false)
const query = useQuery({ queryKey: keys.templates, queryFn: ({ signal }) => notes.list({ tag: templateTag, limit: 100 }, signal), enabled: open, staleTime: 0 })
const templates = computed(() => [...(query.data.value?.items ?? [])].sort((a, b) => a.title.localeCompare(b.title)))
const placed = shallowRef<NoteItem>()

function choose(template: NoteItem): void {
  if (props.parent) void creating.below(props.parent, template.id)
  else placed.value = template
}
</script>

<template>
  <DropdownMenuRoot v-model:open="open" :modal="false">
    <DropdownMenuTrigger
      class="touch-square inline-flex size-8 shrink-0 items-center justify-center rounded-md text-muted hover:bg-hover hover:text-text"
      :aria-label="$t(parent ? 'tree.template.below' : 'tree.template.choose')"
      :title="$t(parent ? 'tree.template.below' : 'tree.template.choose')"
    >
      <ChevronDown class="size-4" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent align="start" :side-offset="4" :collision-padding="8" class="float scroll z-60 max-h-96 w-72 rounded-lg bg-raised p-1 shadow-float outline-none">
        <DropdownMenuItem v-for="one in templates" :key="one.id" class="row menu-item" @select="choose(one)">
          <LayoutTemplate class="size-4.5 shrink-0 text-muted" aria-hidden="true" />
          <bdi class="truncate">{{ one.title || $t('common.untitled') }}</bdi>
        </DropdownMenuItem>
        <DropdownMenuItem v-if="query.isError.value" class="row menu-item text-danger" @select.prevent="query.refetch()">
          {{ $t('error.title.load') }}. {{ $t('common.retry') }}
        </DropdownMenuItem>
        <DropdownMenuLabel v-else class="px-2.5 py-1.5 text-s text-muted">
          {{ query.isPending.value ? $t('common.loading') : $t('tree.template.hint', fields) }}
        </DropdownMenuLabel>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
  <TemplatePlace v-if="placed" :template="placed" @close="placed = undefined" />
</template>
