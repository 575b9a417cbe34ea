<script setup lang="ts">
import { CirclePause, CloudOff } from '@lucide/vue'
import { watch } from 'vue'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useLive } from '@/data/live/store'

const live = useLive()
const notices = useNotices()
/** The server responds, but takes no changes. */
const pauses = ['suspended', 'moving', 'diskFull']

watch(
  () => live.trouble,
  (now, before) => {
    if (now) notices.say(t(`network.${now}`))
    else if (before) notices.say(t('network.back'))
  },
)
</script>

<template>
  <div v-if="live.trouble" class="flex shrink-0 items-center justify-center gap-2 bg-warn-soft px-4 pt-1.5 pb-[max(0.375rem,env(safe-area-inset-bottom))] text-s text-text" data-test="network-banner">
    <component
      :is="pauses.includes(live.trouble) ? CirclePause : CloudOff"
      class="size-4 shrink-0 text-warn"
      aria-hidden="true"
    />
    <span>{{ $t(`network.${live.trouble}`) }}</span>
    <button v-if="live.trouble === 'waiting' || live.trouble === 'suspended'" type="button" class="touch shrink-0 font-medium underline underline-offset-2" @click="live.nudge">
      {{ $t('network.now') }}
    </button>
  </div>
</template>
