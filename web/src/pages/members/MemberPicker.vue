<script setup lang="ts">
import { computed, ref } from 'vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { usePeopleList } from '@/data/people/list'

/** Chooses somebody who can take notes over. */
const props = defineProps<{ except: string[] }>()
const chosen = defineModel<string>({ required: true })
const q = ref('')
const { list, found, error } = usePeopleList(() => ({ q: q.value }), () => true)
const members = computed(() => found.value.filter(({ id, active, guest }) => active && !guest && !props.except.includes(id)).slice(0, 6))
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="mb-1 font-medium">{{ $t('members.successor') }}</legend>
    <input v-model="q" type="search" maxlength="100" class="field mb-1" :placeholder="$t('members.filter')" :aria-label="$t('members.filter')" @input="chosen = ''" />
    <ErrorNote v-if="error" :error="error" :retry="list.refetch" />
    <label v-for="one in members" :key="one.id" class="row cursor-pointer has-checked:bg-accent-soft">
      <input v-model="chosen" type="radio" name="successor" class="accent-(--accent)" :value="one.id" />
      <bdi class="min-w-0 truncate">{{ one.name }}</bdi>
      <span class="min-w-0 flex-1 truncate text-end text-s text-muted">{{ one.email }}</span>
    </label>
    <p v-if="list.isSuccess.value && !members.length" class="text-s text-muted" role="status">{{ $t('members.nobody') }}</p>
  </fieldset>
</template>
