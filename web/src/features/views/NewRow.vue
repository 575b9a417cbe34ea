<script setup lang="ts">
import { ChevronDown, LayoutTemplate } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import type { View } from '@/lib/properties/view'
import type { Editing } from './editing'
import InlineAdd from './InlineAdd.vue'
import { useTemplates } from './templates'

/** Adds a note to a view, by its title or from a template. `column` is also the day of a calendar. */
defineProps<{ view: View; editing: Editing; column?: string; label?: string }>()
const templates = useTemplates()
</script>

<template>
  <div class="flex min-w-0 items-center">
    <InlineAdd
      class="flex-1"
      :text="$t('noteView.new')"
      :label="label"
      :field-label="$t('noteView.newTitle')"
      :add="(title) => editing.create(view, title, column)"
    />
    <DropdownMenuRoot v-if="templates.length" :modal="false">
      <DropdownMenuTrigger
        class="touch-square flex size-8 shrink-0 items-center justify-center rounded-md text-muted hover:bg-hover"
        :aria-label="$t('noteView.fromTemplate', { what: label ?? $t('noteView.new') })"
        :title="$t('tree.template.choose')"
      >
        <ChevronDown class="size-4" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent
          align="start"
          :collision-padding="8"
          class="float scroll z-30 max-h-80 w-64 rounded-lg bg-raised p-1 shadow-float outline-none"
        >
          <DropdownMenuItem
            v-for="{ id, title } in templates"
            :key="id"
            class="row menu-item"
            @select="editing.copy(view, id, column)"
          >
            <LayoutTemplate class="size-4.5 shrink-0 text-muted" aria-hidden="true" />
            <bdi class="truncate">{{ title || $t('common.untitled') }}</bdi>
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
