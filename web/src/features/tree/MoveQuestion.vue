<script setup lang="ts">
import { Globe } from '@lucide/vue'
import { computed } from 'vue'
import type { RoleChange } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { useGroupName } from '../sharing/queries'
import type { Question } from './moving'

const { question } = defineProps<{ question: Question }>()
const groupName = useGroupName()

const nameOf = ({ groupId, name }: RoleChange) => (groupId ? groupName({ groupId, name }) : name || t('common.someone'))

/** Each change once, however many of the notes it concerns. */
function lines(kind: 'gain' | 'lose') {
  const all = question.previews.flatMap((preview) => preview[kind])
  return [...new Map(all.map((one) => [`${one.userId}${one.groupId}${one.after}`, one]))]
}
const lists = computed(() => (['gain', 'lose'] as const).map((kind) => ({ kind, lines: lines(kind) })).filter((list) => list.lines.length))
const owner = computed(() => question.previews.find((preview, i) => preview.owner.id !== question.notes[i]!.owner.id)?.owner)
</script>

<template>
  <AppDialog
    :open="true"
    :title="$t('tree.ask.title')"
    :description="
      question.notes.length > 1
        ? $t('tree.ask.bodyOfSeveral', question.notes.length)
        : $t('tree.ask.body', { title: question.notes[0]!.title || $t('common.untitled') })
    "
    @update:open="question.answer(false)"
  >
    <div class="scroll flex flex-col gap-4 px-5 pb-4" tabindex="0">
      <p v-if="question.previews.some((preview) => preview.public)" class="flex gap-2 rounded-lg bg-warn-soft px-3 py-2.5">
        <Globe class="mt-0.5 size-4.5 shrink-0" aria-hidden="true" />{{ $t('tree.ask.public') }}
      </p>
      <p v-if="owner" class="rounded-lg bg-warn-soft px-3 py-2.5">{{ $t('tree.ask.owner', { name: owner.name || $t('common.someone') }) }}</p>
      <section v-for="{ kind, lines } in lists" :key="kind" :data-test="kind">
        <h3 class="text-s font-medium text-muted">{{ $t(`tree.ask.${kind}`) }}</h3>
        <ul>
          <li v-for="[key, one] in lines" :key="key" class="flex gap-3 py-1">
            <bdi class="min-w-0 flex-1 truncate font-medium">{{ nameOf(one) }}</bdi>
            <span class="text-muted">{{ one.after ? $t(`share.can.${one.after}`) : $t('tree.ask.none') }}</span>
          </li>
        </ul>
      </section>
    </div>
    <footer class="flex justify-end gap-2 border-t border-line px-5 py-3">
      <AppButton kind="quiet" @click="question.answer(false)">{{ $t('common.cancel') }}</AppButton>
      <AppButton kind="primary" @click="question.answer(true)">{{ $t('tree.move') }}</AppButton>
    </footer>
  </AppDialog>
</template>
