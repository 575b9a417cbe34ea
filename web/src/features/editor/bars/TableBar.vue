<script setup lang="ts">
import type { StateCommand } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { ChevronDown } from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { isApple } from '@/ui/platform'
import * as editing from '../table/commands'
import * as sorting from '../table/sort'

/** The menus for the cursor's row and column. They stay inside the editor, whose bars hide without the focus. */
const props = defineProps<{ editor: EditorView }>()
const commands = { ...editing, ...sorting }
const alt = isApple ? '⌥' : 'Alt '
const altShift = isApple ? '⌥⇧' : 'Alt Shift '

const menus = {
  row: [
    ['addRow', `${altShift}↓`],
    ['moveRowUp', `${alt}↑`],
    ['moveRowDown', `${alt}↓`],
    ['removeRow', `${altShift}${isApple ? '⌫' : 'Backspace'}`],
    ['removeTable', ''],
  ],
  column: [
    ['addColumn', `${altShift}→`],
    ['moveColumnLeft', `${alt}←`],
    ['moveColumnRight', `${alt}→`],
    ['sortAscending', ''],
    ['sortDescending', ''],
    ['removeColumn', `${altShift}${isApple ? '⌦' : 'Delete'}`],
  ],
} as const

function run(command: StateCommand) {
  props.editor.focus()
  command(props.editor)
}

/** After a click elsewhere, the focus stays there. */
function returnFocus(event: Event) {
  event.preventDefault()
  if (document.activeElement === document.body) props.editor.focus()
}
</script>

<template>
  <div
    role="toolbar"
    :aria-label="$t('editor.table.label')"
    class="mb-0.5 flex items-center rounded-lg border border-line bg-raised font-sans text-s text-muted shadow-float"
    @mousedown.prevent
  >
    <DropdownMenuRoot v-for="(items, name) in menus" :key="name" :modal="false">
      <DropdownMenuTrigger class="touch flex h-8 items-center gap-1 rounded-md px-2.5 hover:bg-hover hover:text-text">
        {{ $t(`editor.table.${name}`) }}<ChevronDown class="size-4" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuContent
        align="start"
        :side-offset="4"
        :collision-padding="8"
        class="float z-60 max-w-[calc(100vw-1rem)] rounded-lg bg-raised p-1 text-m text-text shadow-float outline-none"
        @close-auto-focus="returnFocus"
      >
        <DropdownMenuItem
          v-for="[command, keys] in items"
          :key="command"
          class="row menu-item"
          :class="{ 'text-danger': command.startsWith('remove') }"
          @select="run(commands[command])"
        >
          {{ $t(`editor.table.${command}`) }}
          <span class="ms-auto ps-4 text-s text-muted pointer-coarse:hidden" aria-hidden="true">{{ keys }}</span>
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuRoot>
  </div>
</template>
