<script setup lang="ts">
import type { EditorView } from '@codemirror/view'
import {
  AtSign,
  Bold,
  CalendarClock,
  Code,
  Heading,
  Highlighter,
  IndentDecrease,
  IndentIncrease,
  Italic,
  Link,
  List,
  ListOrdered,
  ListTodo,
  Plus,
  Strikethrough,
  Undo2,
} from '@lucide/vue'
import type { AppTexts } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { withCommand } from '@/ui/platform'
import { changeBullets, changeHeading, changeNumbers, changeTasks } from '../format/lines'
import { toggleLink } from '../format/link'
import { toggleFormat } from '../format/toggle'
import { undoOrExplain } from '../history/undo'
import { moveItemIn, moveItemOut } from '../lists/indent'
import { formats } from '../marks/pieces'
import { offerBlocks } from '../menus/blocks'
import { offerDue, offerPeople } from './offers'

/** Buttons that format the selected text. With `touch`, it also has what a phone has no keys for. */
const props = defineProps<{ editor: EditorView; touch?: boolean }>()

type Button = [
  name: keyof AppTexts['editor']['format'],
  icon: typeof Bold,
  command: (view: EditorView) => unknown,
  keys?: string,
]

const task: Button = ['task', ListTodo, changeTasks]
const forTouch: Button[] = [
  ['add', Plus, offerBlocks],
  ['undo', Undo2, undoOrExplain],
  task,
  ['mention', AtSign, offerPeople],
  ['due', CalendarClock, offerDue],
  ['indent', IndentIncrease, moveItemIn],
  ['outdent', IndentDecrease, moveItemOut],
]
const forText: Button[] = [
  ['bold', Bold, toggleFormat(formats.bold), withCommand('B')],
  ['italic', Italic, toggleFormat(formats.italic), withCommand('I')],
  ['struck', Strikethrough, toggleFormat(formats.struck)],
  ['highlighted', Highlighter, toggleFormat(formats.highlighted)],
  ['code', Code, toggleFormat(formats.code)],
  ['link', Link, toggleLink, withCommand('K')],
  ['heading', Heading, changeHeading],
  ['list', List, changeBullets],
  ['numbers', ListOrdered, changeNumbers],
]
const buttons = props.touch ? [...forTouch, ...forText] : [...forText, task]

function run(command: Button[2]) {
  command(props.editor)
  props.editor.focus()
}
</script>

<template>
  <div
    role="toolbar"
    :aria-label="$t('editor.format.label')"
    class="flex items-center rounded-lg border border-line bg-raised px-1 shadow-float"
    @mousedown.prevent
  >
    <IconButton
      v-for="[name, icon, command, keys] in buttons"
      :key="name"
      :label="$t(`editor.format.${name}`)"
      :keys="keys"
      @click="run(command)"
    >
      <component :is="icon" class="size-4.5" aria-hidden="true" />
    </IconButton>
  </div>
</template>
