<script setup lang="ts">
import type { StateCommand } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { Bold, Code, Heading, Highlighter, Italic, Link, List, ListOrdered, ListTodo, Plus, Strikethrough } from '@lucide/vue'
import type { EditorWords } from '@/i18n/editor'
import IconButton from '@/ui/IconButton.vue'
import { isApple, withCommand } from '@/ui/platform'
import { offerBlocks } from '../blocks'
import { changeBullets, changeHeading, changeNumbers, changeTasks } from '../format/lines'
import { toggleLink } from '../format/link'
import { formats } from '../format/pieces'
import { toggleFormat } from '../format/toggle'

/** Buttons that format the selected text. With `blocks`, one adds blocks, too. */
const props = defineProps<{ editor: EditorView; words: EditorWords['format']; blocks?: boolean }>()

const buttons: [keyof EditorWords['format'], typeof Bold, StateCommand, string?][] = [
  ['bold', Bold, toggleFormat(formats.bold), withCommand('B')],
  ['italic', Italic, toggleFormat(formats.italic), withCommand('I')],
  ['struck', Strikethrough, toggleFormat(formats.struck)],
  ['highlighted', Highlighter, toggleFormat(formats.highlighted)],
  ['code', Code, toggleFormat(formats.code)],
  ['link', Link, toggleLink, isApple ? '⇧⌘K' : 'Ctrl Shift K'],
  ['heading', Heading, changeHeading],
  ['list', List, changeBullets],
  ['numbers', ListOrdered, changeNumbers],
  ['task', ListTodo, changeTasks],
]

function run(command: StateCommand) {
  command(props.editor)
  props.editor.focus()
}
</script>

<template>
  <div role="toolbar" :aria-label="words.label" class="flex items-center rounded-lg border border-line bg-raised px-1 shadow-float" @mousedown.prevent>
    <IconButton v-if="blocks" :label="words.add" @click="offerBlocks(editor)"><Plus class="size-4.5" aria-hidden="true" /></IconButton>
    <IconButton v-for="[name, icon, command, keys] in buttons" :key="name" :label="words[name]" :keys="keys" @click="run(command)">
      <component :is="icon" class="size-4.5" aria-hidden="true" />
    </IconButton>
  </div>
</template>
