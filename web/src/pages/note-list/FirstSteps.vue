<script setup lang="ts">
import { FolderPlus, Import, UserPlus, X } from '@lucide/vue'
import { computed, defineAsyncComponent, ref } from 'vue'
import { useRouter } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { useSession } from '@/data/session/store'

const SpaceDialog = defineAsyncComponent(() => import('@/features/tree/SpaceDialog.vue'))

/** Milliseconds for which an owner counts as new. */
const firstMonth = 30 * 24 * 3_600_000

const { user } = useSession()
const router = useRouter()
const naming = ref(false)
const steps = [
  { name: 'invite', icon: UserPlus, run: () => router.push('/people/invitations') },
  { name: 'space', icon: FolderPlus, run: () => (naming.value = true) },
  { name: 'import', icon: Import, run: () => router.push({ name: 'moving' }) },
]

const key = `nw-first-steps-${user?.id}`
const dismissed = ref(localStorage.getItem(key)?.split(' ') ?? [])
const isNew = Date.now() - Date.parse(user?.createdAt ?? '') < firstMonth
const left = computed(() => steps.filter(({ name }) => isNew && !dismissed.value.includes(name)))

function dismiss(name: string) {
  dismissed.value.push(name)
  localStorage.setItem(key, dismissed.value.join(' '))
}
</script>

<template>
  <section v-if="left.length" class="shrink-0 border-t border-line p-2" aria-labelledby="first-steps">
    <h2 id="first-steps" class="px-2.5 py-1 text-s font-medium text-muted">{{ $t('steps.title') }}</h2>
    <ul>
      <li v-for="{ name, icon, run } in left" :key="name" class="flex items-center">
        <button type="button" class="row flex-1" @click="run"><component :is="icon" class="size-4.5 shrink-0 text-accent" aria-hidden="true" />{{ $t(`steps.${name}`) }}</button>
        <IconButton :label="$t('steps.dismiss', { step: $t(`steps.${name}`) })" @click="dismiss(name)"><X class="size-4" aria-hidden="true" /></IconButton>
      </li>
    </ul>
    <SpaceDialog v-if="naming" @close="naming = false" @created="dismiss('space')" />
  </section>
</template>
