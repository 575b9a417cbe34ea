<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import AppButton from '@/ui/AppButton.vue'
import { useNotices } from '@/ui/notices'
import { contentOf, type Conflict } from '../saving/conflict'
import { pieces } from '../merging/diff'
import type { Content } from '../merging/merge'
import type { EditSession } from '../saving/session'
import { useEditing } from '../saving/store'
import { usePeople } from '../people/store'

const props = defineProps<{ session: EditSession; conflict: Conflict; mine: Content }>()
const emit = defineEmits<{ later: [] }>()
const { t } = useI18n()
const editing = useEditing()
const people = usePeople()
const notices = useNotices()

const name = computed(() => {
  const by = props.conflict.theirs.updatedBy
  return people.label(by)
})
const theirs = computed(() => contentOf(props.conflict.theirs))
const propose = (change: Partial<Content>) => props.session.want({ ...props.conflict.proposal, ...change })
const heading = useTemplateRef('heading')
onMounted(() => heading.value?.focus())

const sides = computed(() => [
  { key: 'theirs', label: t('conflict.theirs', { name: name.value }), title: theirs.value.title, body: pieces(props.conflict.base.body, theirs.value.body) },
  { key: 'mine', label: t('conflict.mine'), title: props.mine.title, body: pieces(props.conflict.base.body, props.mine.body) },
])

/** Every choice keeps both texts. */
function keepAsNote(content: Content, name: 'save.copyOf' | 'conflict.proposalOf') {
  return editing.compose({ ...content, title: t(name, { title: content.title || t('common.untitled') }).slice(0, 300) })
}
async function keepProposal() {
  if (props.conflict.edited) await keepAsNote(props.conflict.proposal, 'conflict.proposalOf')
}

function finish(content: Content) {
  props.session.resolve(content)
  notices.show(t('conflict.done'))
}
const useProposal = () => finish(props.conflict.proposal)

async function keepMine() {
  await keepProposal()
  finish(props.mine)
}

async function keepTheirs() {
  await keepProposal()
  await keepAsNote(props.mine, 'save.copyOf')
  finish(theirs.value)
}
</script>

<template>
  <section class="scroll min-w-0 flex-1 px-5 py-6 md:px-8" :aria-label="$t('conflict.label')" data-test="conflict" @keydown.esc="emit('later')">
    <div class="mx-auto max-w-5xl">
      <!-- The heading has the focus, so the shortcut for a new note must be off while somebody
           still types. -->
      <h2 ref="heading" tabindex="-1" @keydown.n.exact.prevent class="text-l font-semibold tracking-tight outline-none">{{ $t('conflict.title', { name }) }}</h2>
      <p class="mt-1 max-w-2xl text-muted">{{ $t('conflict.intro') }}</p>

      <div class="mt-6 grid gap-4 md:grid-cols-2">
        <article v-for="side in sides" :key="side.key" class="flex min-w-0 flex-col rounded-lg border border-line" :data-test="`conflict-${side.key}`">
          <h3 class="border-b border-line px-4 py-2 font-medium">{{ side.label }}</h3>
          <div class="scroll max-h-72 px-4 py-3 font-text text-m" tabindex="0" role="region" :aria-label="side.label">
            <p class="mb-2 font-bold" dir="auto">{{ side.title || $t('common.untitled') }}</p>
            <p class="whitespace-pre-wrap [overflow-wrap:anywhere]" dir="auto"><template v-for="(piece, i) in side.body" :key="i"><mark v-if="piece.changed">{{ piece.text }}</mark><template v-else>{{ piece.text }}</template></template></p>
          </div>
          <div class="mt-auto flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-4 py-2.5">
            <AppButton v-if="side.key === 'mine'" @click="keepMine">{{ $t('conflict.keepMine') }}</AppButton>
            <AppButton v-else @click="keepTheirs">{{ $t('conflict.keepTheirs') }}</AppButton>
            <span class="text-s text-muted">{{ $t(side.key === 'mine' ? 'conflict.keepMineHint' : 'conflict.keepTheirsHint') }}</span>
          </div>
        </article>
      </div>

      <div class="mt-6 rounded-lg border border-control focus-within:border-accent">
        <h3 class="border-b border-line px-4 py-2 font-medium">{{ $t('conflict.proposal') }}</h3>
        <div class="px-4 py-3">
          <input :value="conflict.proposal.title" class="mb-2 w-full bg-transparent font-text text-l font-bold outline-none" dir="auto" maxlength="300" :aria-label="$t('conflict.proposalTitle')" @input="propose({ title: ($event.target as HTMLInputElement).value })" />
          <textarea
            :value="conflict.proposal.body"
            class="block w-full resize-y bg-transparent font-text text-m outline-none"
            rows="10"
            dir="auto"
            :aria-label="$t('conflict.proposal')"
            data-test="conflict-proposal"
            @input="propose({ body: ($event.target as HTMLTextAreaElement).value })"
          />
        </div>
        <div class="flex flex-wrap gap-2 border-t border-line px-4 py-2.5">
          <AppButton kind="primary" @click="useProposal">{{ $t('conflict.useProposal') }}</AppButton>
          <AppButton kind="quiet" @click="emit('later')">{{ $t('conflict.later') }}</AppButton>
        </div>
      </div>
    </div>
  </section>
</template>
