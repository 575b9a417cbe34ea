<script setup lang="ts">
import { closeSearchPanel, getSearchQuery } from '@codemirror/search'
import { type EditorView, runScopeHandlers } from '@codemirror/view'
import { CaseSensitive, ChevronDown, ChevronUp, Regex, WholeWord, X } from '@lucide/vue'
import { computed, onMounted, reactive, useTemplateRef, watch } from 'vue'
import { t } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { handleKey } from '@/ui/inputMethod'
import { findNext, findPrevious, replaceAll, replaceNext } from './commands'
import { type Found, maxMatches } from './find'
import { setQuery } from './matches'

/** Finds and replaces in the text of a note. */
const props = defineProps<{ editor: EditorView; found: Found }>()
const field = useTemplateRef('field')

const { search, replace, caseSensitive, wholeWord, regexp } = getSearchQuery(props.editor.state)
const query = reactive({ search, replace, caseSensitive, wholeWord, regexp })
watch(query, () => props.editor.dispatch({ effects: setQuery(query) }))

const count = computed(() => {
  const { total, current, isWrong } = props.found
  if (isWrong) return t('editor.find.wrong')
  if (!query.search) return ''
  if (!total) return t('editor.find.none')
  const all = total > maxMatches ? `${maxMatches}+` : `${total}`
  return current ? `${current} / ${all}` : all
})

const options = [
  ['caseSensitive', CaseSensitive],
  ['wholeWord', WholeWord],
  ['regexp', Regex],
] as const

function press(event: KeyboardEvent) {
  if (runScopeHandlers(props.editor, event, 'search-panel')) event.preventDefault()
}

onMounted(() => field.value!.select())
</script>

<template>
  <div
    class="flex flex-col gap-1.5 rounded-lg border border-line bg-raised p-2 font-sans text-m shadow-float"
    role="search"
    :aria-label="$t('editor.find.label')"
    @keydown="press"
  >
    <div class="flex flex-wrap items-center gap-1">
      <input
        ref="field"
        v-model="query.search"
        main-field="true"
        class="field min-w-32 flex-1 max-md:basis-full"
        :aria-label="$t('editor.find.find')"
        :placeholder="$t('editor.find.find')"
        @keydown.enter="handleKey($event, () => ($event.shiftKey ? findPrevious(editor) : findNext(editor)))"
      />
      <span role="status" class="min-w-14 px-1 text-center text-s text-muted">{{ count }}</span>
      <IconButton :label="$t('editor.find.previous')" @click="findPrevious(editor)"
        ><ChevronUp class="size-4.5" aria-hidden="true"
      /></IconButton>
      <IconButton :label="$t('editor.find.next')" @click="findNext(editor)"
        ><ChevronDown class="size-4.5" aria-hidden="true"
      /></IconButton>
      <IconButton
        v-for="[name, icon] in options"
        :key="name"
        :label="$t(`editor.find.${name}`)"
        :pressed="query[name]"
        @click="query[name] = !query[name]"
      >
        <component :is="icon" class="size-4.5" aria-hidden="true" />
      </IconButton>
      <IconButton :label="$t('editor.find.close')" @click="closeSearchPanel(editor)"
        ><X class="size-4.5" aria-hidden="true"
      /></IconButton>
    </div>
    <div class="flex flex-wrap items-center gap-1">
      <input
        v-model="query.replace"
        class="field min-w-32 flex-1"
        :aria-label="$t('editor.find.replaceBy')"
        :placeholder="$t('editor.find.replaceBy')"
        @keydown.enter="handleKey($event, () => replaceNext(editor))"
      />
      <button type="button" class="touch h-8 rounded-md px-2.5 hover:bg-hover" @click="replaceNext(editor)">
        {{ $t('editor.find.replace') }}
      </button>
      <button type="button" class="touch h-8 rounded-md px-2.5 hover:bg-hover" @click="replaceAll(editor)">
        {{ $t('editor.find.replaceAll') }}
      </button>
    </div>
  </div>
</template>
