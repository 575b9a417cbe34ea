<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import AppButton from '@/ui/AppButton.vue'
import { invitationCookie, providerFailure, startAddress } from './provider'

/** Signs in with the workspace's identity provider, called `name`. `invitation` is a code, or ''. */
const props = defineProps<{ name: string; invitation: string; kind: 'primary' | 'plain' }>()

const route = useRoute()
const failure = computed(() => providerFailure(route.query.error))

function go() {
  if (props.invitation) document.cookie = invitationCookie(props.invitation)
  location.assign(startAddress(route.query.to))
}
</script>

<template>
  <div class="flex flex-col gap-4">
    <p v-if="failure" role="alert" class="text-danger">{{ $t(`signIn.provider.${failure}`, { name }) }}</p>
    <AppButton :kind="kind" class="min-h-11 w-full whitespace-normal [overflow-wrap:anywhere]" @click="go">{{ $t('signIn.with', { name }) }}</AppButton>
  </div>
</template>
