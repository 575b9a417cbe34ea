<script setup lang="ts">
import { computed, nextTick, onMounted, useTemplateRef } from 'vue'
import type { Revision } from '@/api/gen/note'
import { t } from '@/i18n'
import { reveal } from '@/lib/markdown/furnish'
import { withPropertyList } from '@/lib/properties/read'
import { differenceIn } from '../reader/compare'
import MarkdownView from '../reader/MarkdownView.vue'

/** A version of a note, with its differences from an earlier one. It opens at the first of them. */
const props = defineProps<{ later: Revision; earlier?: Revision; label: string }>()
const root = useTemplateRef('root')
const tagsOf = ({ tags }: Revision) => t('history.tags', { tags: tags.join(', ') })
const hasOtherTags = computed(() => props.earlier && tagsOf(props.earlier) !== tagsOf(props.later))

let shownChanges = 0

/** Goes to the next block with a difference, and from the last one to the first. */
function showNextChange() {
  const blocks = [...(root.value?.querySelectorAll('.prose > *') ?? [])]
  const changes = blocks.flatMap((block) => differenceIn(block) ?? [])
  reveal(changes[shownChanges++ % changes.length], 'center')
}

onMounted(() => nextTick(showNextChange))
defineExpose({ showNextChange })
</script>

<template>
  <div ref="root" class="flex flex-col gap-3">
    <div class="prose">
      <h3 dir="auto">
        <template v-if="earlier && earlier.title !== later.title">
          <del>{{ earlier.title }}</del> <ins>{{ later.title }}</ins>
        </template>
        <template v-else>{{ later.title || $t('common.untitled') }}</template>
      </h3>
      <p v-if="later.tags.length || earlier?.tags.length" class="mt-1! font-sans text-s">
        <template v-if="earlier && hasOtherTags">
          <del>{{ tagsOf(earlier) }}</del> <ins>{{ tagsOf(later) }}</ins>
        </template>
        <template v-else>{{ tagsOf(later) }}</template>
      </p>
    </div>
    <MarkdownView
      :source="withPropertyList(later.body)"
      :earlier="earlier && withPropertyList(earlier.body)"
      :label="label"
    />
  </div>
</template>
