<script setup lang="ts">
import { X } from '@lucide/vue'
import { ChangeSet } from '@codemirror/state'
import { computed, nextTick, ref, watch } from 'vue'
import { t } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import { useNotices } from '@/ui/notices'
import { changes } from '@/lib/merging/diff'
import { findBlock } from '@/lib/markdown/frontMatter'
import { propertiesIn } from '@/lib/properties/read'
import { setProperty } from '@/lib/properties/set'
import { isFlag, textsOf, type Value } from '@/lib/properties/value'
import type { EditSession } from '@/data/saving/session'
import NewProperty from './NewProperty.vue'
import { useOffersWithColumns } from './offers'
import { useProperties } from './store'
import ValueField from './ValueField.vue'

/** The properties of the open note. `block` is the front matter of the session's text, at `version`. */
const props = defineProps<{
  session: EditSession
  block: string
  version: number
  parentId?: string
  readonly: boolean
}>()
const adding = defineModel<boolean>('adding', { required: true })
const store = useProperties()
const notices = useNotices()
const editing = ref<string>()

const shownBlock = computed(() => {
  const recent = store.changesAfter(props.session.id ?? '', props.version)
  return recent.reduce((text, { name, value }) => setProperty(text, name, value) ?? text, props.block)
})
const properties = computed(() => propertiesIn(findBlock(shownBlock.value)))

/** On a phone, more than so many would push the text off the screen. */
const [maxOnPhone, whenFolded] = [4, 3]
const phone = usePhone()
const isUnfolded = ref(false)
watch(adding, (is) => (isUnfolded.value ||= is), { immediate: true })
const isFolded = computed(() => phone.value && !isUnfolded.value && properties.value.length > maxOnPhone)
const shown = computed(() => (isFolded.value ? properties.value.slice(0, whenFolded) : properties.value))

/** The pointer or the focus has been in the form. */
const isUsed = ref(false)
/** An empty value takes its type from the offers. */
const hasEmpty = computed(() => properties.value.some(({ value }) => value !== undefined && !textsOf(value).length))
const offers = useOffersWithColumns(
  () => props.parentId,
  () => !props.readonly && (isUsed.value || adding.value || hasEmpty.value),
)

/** Without the server, it is a late change of the text. */
function changeText(name: string, value: Value | undefined): void {
  const before = props.session.mine.body
  const after = setProperty(before, name, value)
  if (after === undefined) notices.fail(t('properties.tooLarge'))
  else props.session.amend(ChangeSet.of(changes(before, after), before.length))
}

function set(name: string, value: Value | undefined, previous?: Value): void {
  const { id: noteId, state } = props.session
  const later = () => changeText(name, value)
  if (!noteId || !navigator.onLine || state === 'local' || state === 'refused') later()
  else void store.set({ noteId, name, value, previous }, later)
}

async function add(name: string, value: Value): Promise<void> {
  set(name, value)
  adding.value = false
  await nextTick()
  if (!isFlag(value)) editing.value = name
}

function remove(name: string, previous: Value): void {
  set(name, undefined, previous)
  notices.show(t('properties.removed', { name }), { label: t('note.undo'), run: () => set(name, previous) })
}
</script>

<template>
  <section :aria-label="$t('properties.label')" @pointerenter="isUsed = true" @focusin="isUsed = true">
    <dl v-if="properties.length" class="grid grid-cols-[minmax(5rem,25%)_minmax(0,1fr)] items-start gap-x-2">
      <template v-for="{ name, value, source } in shown" :key="name">
        <dt class="touch flex min-h-8 items-center text-s text-muted [overflow-wrap:anywhere]">
          <bdi>{{ name }}</bdi>
        </dt>
        <dd v-if="value === undefined" class="px-2 py-1.5 text-s text-muted" :title="$t('properties.otherYaml')">
          <code class="line-clamp-4 font-mono whitespace-pre-wrap [overflow-wrap:anywhere]">{{ source }}</code>
        </dd>
        <dd v-else class="group flex items-start">
          <div class="min-w-0 flex-1">
            <ValueField
              :open="editing === name"
              :label="name"
              :value="value"
              :offer="offers.find((one) => one.name === name)"
              :readonly="readonly"
              :placeholder="$t('properties.empty')"
              :save="(next, previous) => set(name, next, previous)"
              @update:open="editing = $event ? name : editing === name ? undefined : editing"
            />
          </div>
          <IconButton
            v-if="!readonly"
            class="opacity-0 group-focus-within:opacity-100 group-hover:opacity-100 pointer-coarse:opacity-100"
            :label="$t('properties.remove', { name })"
            @click="remove(name, value)"
          >
            <X class="size-3.5" aria-hidden="true" />
          </IconButton>
        </dd>
      </template>
    </dl>
    <button v-if="isFolded" type="button" class="touch text-s text-accent" @click="isUnfolded = true">
      {{ $t('properties.more', properties.length - whenFolded) }}
    </button>
    <NewProperty
      v-if="adding"
      :offers="offers"
      :taken="properties.map(({ name }) => name)"
      @add="add"
      @close="adding = false"
    />
  </section>
</template>
