<script setup lang="ts">
import { SmilePlus } from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { computed } from 'vue'
import type { Reaction } from '@/api/gen/note'
import { usePeople } from '@/data/people/store'

const props = defineProps<{ reactions: Reaction[]; me: string; canReact: boolean }>()
const emit = defineEmits<{ react: [emojis: string[]] }>()
const people = usePeople()
const choices = ['👍', '👎', '😄', '🎉', '😕', '❤️', '🚀', '👀']

const mine = computed(() => props.reactions.filter(({ userIds }) => userIds.includes(props.me)).map(({ emoji }) => emoji))
const toggle = (emoji: string) => emit('react', mine.value.includes(emoji) ? mine.value.filter((one) => one !== emoji) : [...mine.value, emoji])
const names = ({ userIds }: Reaction) => userIds.map((id) => people.label({ id })).join(', ')
</script>

<template>
  <div v-if="reactions.length || canReact" class="flex flex-wrap items-center gap-1">
    <button
      v-for="reaction in reactions"
      :key="reaction.emoji"
      type="button"
      class="touch inline-flex min-h-7 items-center gap-1 rounded-full border border-line px-2 text-s aria-pressed:border-accent aria-pressed:bg-accent-soft"
      :aria-pressed="mine.includes(reaction.emoji)"
      :aria-label="`${reaction.emoji} ${names(reaction)}`"
      :title="names(reaction)"
      :disabled="!canReact"
      @click="toggle(reaction.emoji)"
    >
      {{ reaction.emoji }} {{ reaction.userIds.length }}
    </button>
    <DropdownMenuRoot v-if="canReact" :modal="false">
      <DropdownMenuTrigger
        class="touch-square -ms-1 inline-flex size-7 items-center justify-center rounded-md text-muted hover:bg-hover hover:text-text"
        :aria-label="$t('comments.react')"
        :title="$t('comments.react')"
      >
        <SmilePlus class="size-4" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent :side-offset="4" class="float z-60 grid grid-cols-4 rounded-lg bg-raised p-1 shadow-float outline-none">
          <DropdownMenuItem
            v-for="emoji in choices"
            :key="emoji"
            class="menu-item touch-square flex size-10 items-center justify-center rounded-md text-l"
            @select="toggle(emoji)"
            >{{ emoji }}</DropdownMenuItem
          >
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
