<script setup lang="ts">
import type { StateCommand } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { ArrowDown, ArrowDownAZ, ArrowDownZA, ArrowLeft, ArrowRight, ArrowUp, Minus, Plus, Trash2 } from '@lucide/vue'
import IconButton from '@/ui/IconButton.vue'
import { isApple } from '@/ui/platform'
import * as editing from '../table/commands'
import * as sorting from '../table/sort'

/** Buttons for the rows and columns of a table. */
const props = defineProps<{ editor: EditorView }>()
const commands = { ...editing, ...sorting }
const alt = isApple ? '⌥' : 'Alt '
const altShift = isApple ? '⌥⇧' : 'Alt Shift '

const groups = [
  {
    name: 'row',
    buttons: [
      ['addRow', Plus, `${altShift}↓`],
      ['moveRowUp', ArrowUp, `${alt}↑`],
      ['moveRowDown', ArrowDown, `${alt}↓`],
      ['removeRow', Minus, `${altShift}${isApple ? '⌫' : 'Backspace'}`],
    ],
  },
  {
    name: 'column',
    buttons: [
      ['addColumn', Plus, `${altShift}→`],
      ['moveColumnLeft', ArrowLeft, `${alt}←`],
      ['moveColumnRight', ArrowRight, `${alt}→`],
      ['sortAscending', ArrowDownAZ, undefined],
      ['sortDescending', ArrowDownZA, undefined],
      ['removeColumn', Minus, `${altShift}${isApple ? '⌦' : 'Delete'}`],
    ],
  },
] as const

function run(command: StateCommand) {
  command(props.editor)
  props.editor.focus()
}
</script>

<template>
  <div
    role="toolbar"
    :aria-label="$t('editor.table.label')"
    :class="[
      'mb-0.5 flex max-w-[calc(100vw-1rem)] flex-wrap items-center',
      'rounded-lg border border-line bg-raised px-1 font-sans text-s text-muted shadow-float',
    ]"
    @mousedown.prevent
  >
    <span v-for="{ name, buttons } in groups" :key="name" class="flex shrink-0 items-center">
      <span class="px-1.5" aria-hidden="true">{{ $t(`editor.table.${name}`) }}</span>
      <IconButton
        v-for="[command, icon, keys] in buttons"
        :key="command"
        :label="$t(`editor.table.${command}`)"
        :keys="keys"
        @click="run(commands[command])"
      >
        <component :is="icon" class="size-4" aria-hidden="true" />
      </IconButton>
    </span>
    <IconButton :label="$t('editor.table.removeTable')" class="ms-1" @click="run(commands.removeTable)"
      ><Trash2 class="size-4" aria-hidden="true"
    /></IconButton>
  </div>
</template>
