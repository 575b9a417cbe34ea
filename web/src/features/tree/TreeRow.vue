<script setup lang="ts">
import { ChevronRight, Ellipsis, Lock, Plus, Users } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import { t } from '@/i18n'
import { splitIcon } from '@/ui/titleIcon'
import { useTree } from './context'
import { useCreating } from './creating'
import { useDrag } from './drag'
import { sideways } from './keyboard'
import NoteIcon from './NoteIcon.vue'
import { canAddBelow, canPlace } from './queries'
import TreeLevel from './TreeLevel.vue'

/**
 * `before` is the sibling above it. `stop` means that the Tab key leads here. `seemsPrivate` means that neither the
 * section nor a note above says that others can see it.
 */
const props = defineProps<{ item: NoteItem; depth: number; before?: string; stop: boolean; seemsPrivate?: boolean }>()
const tree = useTree()
const router = useRouter()
const creating = useCreating()
const row = useTemplateRef('row')
const title = computed(() => props.item.title || t('common.untitled'))
const open = computed(() => props.item.hasChildren && tree.isOpen(props.item.id))
const current = computed(() => tree.current.value === props.item.id)
const isMarked = computed(() => props.seemsPrivate && props.item.shared)
const disabled = computed(() => tree.disabled?.(props.item))
const drag = useDrag(props, open, () => tree.setOpen(props.item.id, true))

/** Scrolls the row into view. After `scrollIntoView`, Chromium's next Tab would start here and miss the skip link. */
function reveal(element: Element) {
  const list = element.closest('.scroll')
  if (!list) return
  const [inner, outer] = [element.getBoundingClientRect(), list.getBoundingClientRect()]
  list.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom))
}
watch([current, row], () => current.value && row.value && reveal(row.value), { flush: 'post' })

function choose(event: MouseEvent | KeyboardEvent) {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return // the link opens elsewhere
  event.preventDefault()
  if (!disabled.value) tree.choose(props.item)
}

function toggle(event: MouseEvent) {
  if (!props.item.hasChildren) return
  event.stopPropagation()
  tree.setOpen(props.item.id, !open.value)
}

/** From the keyboard, the menu opens at the row. */
function openMenu(event: MouseEvent) {
  if (!tree.menu) return
  event.preventDefault()
  event.stopPropagation()
  const { left, bottom } = row.value!.getBoundingClientRect()
  const byPointer = row.value!.contains(event.target as Node)
  tree.menu(props.item, byPointer ? event.clientX : left, byPointer ? event.clientY : bottom)
}

function onKey(event: KeyboardEvent) {
  const key = sideways(event)
  if (key === 'Enter' || key === ' ') return choose(event)
  if (!props.item.hasChildren || key !== (open.value ? 'ArrowLeft' : 'ArrowRight')) return
  event.preventDefault()
  tree.setOpen(props.item.id, !open.value)
}
</script>

<template>
  <li
    role="treeitem"
    class="outline-none"
    :tabindex="stop ? 0 : -1"
    :aria-label="item.restricted ? `${title}, ${$t('tree.restricted')}` : title"
    :aria-description="item.retirement ? $t('trust.retired') : isMarked ? $t('tree.shared') : undefined"
    :aria-expanded="item.hasChildren ? open : undefined"
    :aria-selected="current"
    :aria-disabled="disabled || undefined"
    @keydown.self="onKey"
    @contextmenu="openMenu"
  >
    <div
      ref="row"
      class="tree-row row group relative cursor-pointer gap-0! py-0! pe-0!"
      :class="[
        current && 'bg-accent-soft! font-medium',
        (disabled || item.retirement) && 'text-muted',
        drag.zone.value,
      ]"
      :style="{ paddingInlineStart: `${0.125 + Math.min(depth, 8) * 0.75}rem` }"
      :draggable="!!tree.rail && canPlace(item)"
      :data-note="item.id"
      v-on="tree.rail ? drag.handlers : {}"
      @click="choose"
    >
      <span
        class="touch-square flex h-8 w-10 shrink-0 items-center justify-end pe-1.5 text-muted hover:text-text"
        :data-test="item.hasChildren ? 'toggle' : undefined"
        aria-hidden="true"
        @click="toggle"
      >
        <ChevronRight v-if="item.hasChildren" class="me-0.5 size-3.5" :class="open ? 'rotate-90' : 'rtl:rotate-180'" />
        <NoteIcon :title="title" />
      </span>
      <a
        :href="tree.rail ? router.resolve({ name: 'note', params: { id: item.id } }).href : undefined"
        class="min-w-0 flex-1 truncate py-1 outline-none"
        tabindex="-1"
        draggable="false"
        aria-hidden="true"
        :title="title"
        ><bdi>{{ splitIcon(title).text }}</bdi></a
      >
      <span v-if="isMarked" class="mx-1 shrink-0 text-muted" :title="$t('tree.shared')" data-test="shared-mark">
        <Users class="size-3.5" aria-hidden="true" />
      </span>
      <Lock v-if="item.restricted" class="mx-1 size-3.5 shrink-0 text-muted" aria-hidden="true" />
      <!-- For the pointer. The keyboard has the menu key, or Shift F10. -->
      <span
        v-if="tree.menu"
        class="touch-square hidden size-8 shrink-0 place-items-center text-muted group-hover:grid pointer-coarse:grid"
        :title="$t('note.menu')"
        data-test="row-menu"
        @click="openMenu"
      >
        <Ellipsis class="size-4" aria-hidden="true" />
      </span>
      <span
        v-if="tree.rail && canAddBelow(item)"
        class="hidden size-8 shrink-0 place-items-center rounded-md text-muted group-hover:grid hover:text-text"
        :title="$t('tree.add')"
        data-test="add"
        @click.stop="creating.below(item)"
      >
        <Plus class="size-4" aria-hidden="true" />
      </span>
    </div>
    <TreeLevel v-if="open" :of="item.id" :depth="depth + 1" :seems-private="seemsPrivate && !item.shared" />
  </li>
</template>

<style scoped>
li:focus-visible > .tree-row,
.tree-row.into {
  outline: 2px solid var(--accent);
  outline-offset: -2px;
}
.tree-row.before {
  box-shadow: 0 -2px var(--accent);
  border-radius: 0;
}
.tree-row.after {
  box-shadow: 0 2px var(--accent);
  border-radius: 0;
}
</style>
