<script setup lang="ts">
import AppDialog from '@/ui/AppDialog.vue'
import { isApple, withCommand } from '@/ui/platform'
import { useSettings } from '@/features/layout/settings'

const open = defineModel<boolean>('open', { required: true })
const settings = useSettings()

const groups = [
  {
    name: 'anywhere',
    keys: [
      ['search', withCommand('K')],
      ['new', 'n'],
      ['edit', 'e'],
      ['rail', withCommand('.')],
      ['list', '↑ ↓ Enter'],
      ['help', '?'],
      ['escape', 'Esc'],
    ],
  },
  {
    name: 'editor',
    keys: [
      ['bold', withCommand('B')],
      ['italic', withCommand('I')],
      ['link', withCommand('K')],
      ['task', withCommand(isApple ? '↩' : 'Enter')],
      ['heading', isApple ? '⌥⌘1 … 3' : 'Ctrl Alt 1 … 3'],
      ['list', isApple ? '⇧⌘7 … 9' : 'Ctrl Shift 7 … 9'],
      ['indent', isApple ? '⇥ ⇧⇥' : 'Tab, Shift Tab'],
      ['blocks', '/'],
      ['moveBlock', isApple ? '⌥↑ ⌥↓' : 'Alt ↑, Alt ↓'],
      ['blockMenu', withCommand('/')],
      ['find', withCommand('F')],
      ['comment', isApple ? '⌥↩' : 'Alt Enter'],
      ['suggest', isApple ? '⇧⌥↩' : 'Alt Shift Enter'],
      ['undo', isApple ? '⌘Z ⇧⌘Z' : 'Ctrl Z, Ctrl Y'],
      ['leaveEditor', 'Esc, Tab'],
    ],
  },
  {
    name: 'comments',
    keys: [
      ['nextThread', '↓ ↑'],
      ['replyThread', 'r'],
      ['resolveThread', 'd'],
      ['showThread', 'Enter'],
    ],
  },
] as const
</script>

<template>
  <AppDialog v-model:open="open" :title="$t('shortcuts.title')" wide>
    <div tabindex="0" class="scroll grid gap-x-10 gap-y-5 px-5 pb-6 md:grid-cols-2">
      <section v-for="group in groups" :key="group.name">
        <h3 class="mb-1 text-s font-medium text-muted">{{ $t(`shortcuts.${group.name}`) }}</h3>
        <dl>
          <div v-for="[name, key] in group.keys" :key="name" class="flex items-center gap-4 border-b border-line py-1.5 last:border-0">
            <dt class="flex-1">{{ $t(`shortcuts.${name}`) }}</dt>
            <dd><kbd class="rounded-sm bg-hover px-1.5 py-0.5 font-sans text-s whitespace-nowrap">{{ key }}</kbd></dd>
          </div>
        </dl>
      </section>
      <p v-if="!settings.saved.singleKeys" class="text-s text-muted md:col-span-2">{{ $t('shortcuts.off') }}</p>
    </div>
  </AppDialog>
</template>
