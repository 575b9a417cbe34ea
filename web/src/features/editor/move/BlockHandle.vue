<script setup lang="ts">
import type { EditorView } from '@codemirror/view'
import { ArrowDown, ArrowUp, Copy, GripVertical, Trash2 } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui'
import { ref, shallowRef, watch } from 'vue'
import { kindIcons } from '../menus/blocks'
import { type Block, movableAt } from './block'
import { deleteBlock, duplicateBlock, stepBlock } from './commands'
import { convertBlock, type Kind, kindsFor } from './convert'
import { useDrag } from './drag'
import { grab, grabbed } from './grab'
import type { Handle } from './handle'

/** The handle beside a block: it is dragged, or opens the block's menu. */
const props = defineProps<{ handle: Handle }>()
const { place, asked } = props.handle
/** The handle stays at its block while the menu is open. */
const menu = shallowRef<typeof place.value>()
const kinds = ref<Kind[]>([])
const { dropLine, begin } = useDrag(openMenu)

type Action = (view: EditorView, block: Block) => void
const actions = [
  { name: 'up', icon: ArrowUp, run: ((view, block) => stepBlock(view, block, false)) satisfies Action },
  { name: 'down', icon: ArrowDown, run: ((view, block) => stepBlock(view, block, true)) satisfies Action },
  { name: 'duplicate', icon: Copy, run: duplicateBlock },
  { name: 'delete', icon: Trash2, run: deleteBlock },
] as const

function take(): EditorView | undefined {
  const { view, position = 0 } = place.value ?? {}
  const block = view && movableAt(view.state, position)
  if (!block) return undefined
  view.dispatch({ effects: grab.of(block) })
  kinds.value = kindsFor(view.state, block)
  return view
}

function press(event: PointerEvent) {
  const view = event.button === 0 && take()
  if (view) begin(view, event)
}

function openMenu() {
  menu.value = place.value
}
watch(asked, () => take() && openMenu())

function run(action: Action) {
  const { view } = menu.value!
  const block = grabbed(view.state)
  if (block) action(view, block)
}

function close() {
  menu.value?.view.dispatch({ effects: grab.of(null) })
  menu.value = undefined
}

function returnFocus(event: Event) {
  event.preventDefault()
  place.value?.view.focus()
}
</script>

<template>
  <Teleport v-if="menu ?? place" :to="(menu ?? place)!.view.dom">
    <DropdownMenuRoot :open="!!menu" :modal="false" @update:open="$event || close()">
      <div
        class="handle"
        :class="{ held: menu || dropLine }"
        :style="{ top: `${(menu ?? place)!.top}px`, left: `${(menu ?? place)!.left}px` }"
        :title="$t('editor.move.hint')"
        data-test="block-handle"
        @pointerdown.prevent="press"
        @touchend="$event.cancelable && $event.preventDefault()"
      >
        <GripVertical class="size-4" aria-hidden="true" />
        <!-- Only places and names the menu: as a trigger, it would open it before a drag. -->
        <DropdownMenuTrigger
          class="pointer-events-none absolute inset-0"
          tabindex="-1"
          :aria-label="$t('editor.move.label')"
        />
      </div>
      <DropdownMenuPortal>
        <DropdownMenuContent
          align="start"
          :collision-padding="8"
          class="float scroll block-menu z-60 w-60 rounded-lg bg-raised p-1 shadow-float outline-none"
          @close-auto-focus="returnFocus"
        >
          <DropdownMenuItem v-for="one in actions" :key="one.name" class="row menu-item" @select="run(one.run)">
            <component :is="one.icon" class="size-4.5 text-muted" aria-hidden="true" />{{
              $t(`editor.move.${one.name}`)
            }}
          </DropdownMenuItem>
          <template v-if="kinds.length">
            <DropdownMenuSeparator class="my-1 h-px bg-line" />
            <DropdownMenuLabel class="px-2.5 py-1 text-s text-muted">{{
              $t('editor.move.turnInto')
            }}</DropdownMenuLabel>
            <DropdownMenuItem
              v-for="kind in kinds"
              :key="kind"
              class="row menu-item"
              @select="run((view, block) => convertBlock(view, block, kind))"
            >
              <component :is="kindIcons[kind]" class="size-4.5 text-muted" aria-hidden="true" />
              {{ kind === 'text' ? $t('editor.samples.text') : $t(`editor.blocks.${kind}`) }}
            </DropdownMenuItem>
          </template>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
    <div v-if="dropLine" class="drop-line" :style="{ top: `${dropLine.top}px`, left: `${dropLine.left}px` }" />
  </Teleport>
</template>

<style scoped>
.handle {
  position: absolute;
  z-index: 5;
  display: grid;
  place-items: center;
  width: 1.5rem;
  height: 1.75rem;
  translate: -100% -50%;
  border-radius: 4px;
  color: var(--text-muted);
  cursor: grab;
  touch-action: none;
}
.handle:hover,
.held {
  background: var(--hover);
}
.cm-editor:not(:hover, :focus-within) > .handle:not(.held) {
  visibility: hidden;
}
@media (pointer: coarse) {
  .handle {
    width: 1.25rem;
    height: 2.75rem;
  }
}
.drop-line {
  position: absolute;
  right: 0;
  height: 2px;
  background: var(--accent);
  pointer-events: none;
}
:global(.block-menu) {
  max-height: var(--reka-popper-available-height);
}
</style>
