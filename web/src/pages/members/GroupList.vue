<script setup lang="ts">
import { Users } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import type { GroupItem } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { useGroups } from '@/features/sharing/queries'
import GroupDialog from './GroupDialog.vue'

const client = useQueryClient()
const list = useGroups(() => true)
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const groups = computed(() => list.data.value ?? [])

const editing = ref(false)
/** The group in the dialog; undefined for a new one. */
const group = ref<GroupItem>()

function edit(one?: GroupItem) {
  group.value = one
  editing.value = true
}

const refresh = () => client.invalidateQueries({ queryKey: keys.groups })
</script>

<template>
  <section class="mb-8" aria-labelledby="groups">
    <div class="flex min-h-10 items-center justify-between gap-4">
      <h2 id="groups" class="text-l font-semibold">{{ $t('groups.title') }}</h2>
      <AppButton v-if="groups.length" @click="edit()">{{ $t('groups.make') }}</AppButton>
    </div>
    <ErrorNote v-if="error" class="mt-3" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="1" />
    <EmptyState v-else-if="!groups.length" :icon="Users" :text="$t('groups.empty')">
      <AppButton kind="primary" @click="edit()">{{ $t('groups.make') }}</AppButton>
    </EmptyState>
    <ul v-else>
      <li v-for="one in groups" :key="one.id" class="flex items-center gap-3 border-b border-line py-3" data-test="group">
        <div class="min-w-0 flex-1">
          <p class="font-medium [overflow-wrap:anywhere]"><bdi>{{ one.name }}</bdi></p>
          <p class="text-s text-muted">{{ $t('groups.count', one.memberCount) }}</p>
        </div>
        <AppButton :aria-label="$t('groups.edit', { name: one.name })" @click="edit(one)">{{ $t('common.edit') }}</AppButton>
      </li>
    </ul>
    <GroupDialog v-model:open="editing" :group="group" @changed="refresh" />
  </section>
</template>
