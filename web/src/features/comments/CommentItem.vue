<script setup lang="ts">
import { Ellipsis, Globe } from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { computed, ref } from 'vue'
import type { Comment, Note, Thread } from '@/api/gen/note'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import PersonBadge from '@/ui/PersonBadge.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { useWriterName } from '@/data/people/writer'
import { useSession } from '@/data/session/store'
import MarkdownView from '../reader/MarkdownView.vue'
import { useThreadActions } from './actions'
import CommentForm from './CommentForm.vue'
import ReactionBar from './ReactionBar.vue'

const props = defineProps<{ note: Note; thread: Thread; comment: Comment }>()
const nameOf = useWriterName()
const session = useSession()
const me = computed(() => session.user?.id ?? '')
const { busy, failure, change, removeComment, removeThread } = useThreadActions(() => props.note.id)
const changed = ref<string>()

const name = computed(() => nameOf(props.comment.author))
const canComment = computed(() => props.note.role !== 'viewer')
const isMine = computed(() => canComment.value && props.comment.author.id === me.value)
const canDelete = computed(() => isMine.value || ['owner', 'editor'].includes(props.note.role))

/** The first comment's menu can delete the whole thread. */
const isFirst = computed(() => props.thread.comments.length > 1 && props.thread.comments[0]!.id === props.comment.id)
const canDeleteAll = computed(() => isFirst.value && ['owner', 'editor'].includes(props.note.role))
const deleting = ref(false)
async function deleteAll() {
  await removeThread(props.thread.id)
  if (failure.value) throw failure.value
}
const deletingOne = ref(false)
async function deleteOne() {
  await removeComment(props.thread.id, props.comment.id)
  if (failure.value) throw failure.value
}

async function save(isPublic: boolean) {
  const text = { body: changed.value!, public: isPublic || undefined }
  const saved = await change((api, id) => api.changeComment(id, props.thread.id, props.comment.id, text))
  if (saved) changed.value = undefined
}
const react = (emojis: string[]) => change((api, id) => api.react(id, props.thread.id, props.comment.id, emojis))
</script>

<template>
  <li class="flex flex-col gap-1.5">
    <div class="flex items-center gap-2">
      <PersonBadge :id="comment.author.id" :name="name" small />
      <p class="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-2">
        <bdi class="truncate font-medium">{{ name }}</bdi>
        <span class="text-s text-muted"><template v-if="comment.guest">{{ $t('reader.visitor') }} · </template><TimeAgo :date="comment.createdAt" /><template v-if="comment.editedAt">, {{ $t('comments.edited') }}</template></span>
      </p>
      <span v-if="comment.public && !comment.guest" role="img" :aria-label="$t('comments.public')" class="text-muted">
        <Globe class="size-3.5" aria-hidden="true" />
      </span>
      <DropdownMenuRoot v-if="canDelete" :modal="false">
        <DropdownMenuTrigger
          class="touch-square -me-1 inline-flex size-7 items-center justify-center rounded-md text-muted hover:bg-hover hover:text-text"
          :aria-label="$t('comments.menu')"
        >
          <Ellipsis class="size-4" aria-hidden="true" />
        </DropdownMenuTrigger>
        <DropdownMenuPortal>
          <DropdownMenuContent align="end" :side-offset="4" class="float z-60 w-40 rounded-lg bg-raised p-1 shadow-float outline-none">
            <DropdownMenuItem v-if="isMine" class="row menu-item" @select="changed = comment.body">{{ $t('common.edit') }}</DropdownMenuItem>
            <DropdownMenuItem
              v-if="!(isFirst && thread.replacement !== undefined)"
              class="row menu-item text-danger"
              @select="deletingOne = true"
            >{{ $t('comments.delete') }}</DropdownMenuItem>
            <DropdownMenuItem v-if="canDeleteAll" class="row menu-item text-danger" @select="deleting = true">{{ $t('comments.deleteThread') }}</DropdownMenuItem>
          </DropdownMenuContent>
        </DropdownMenuPortal>
      </DropdownMenuRoot>
    </div>
    <CommentForm
      v-if="changed !== undefined"
      :note="note"
      v-model="changed"
      focused
      :is-private="!comment.public"
      :label="$t('comments.change')"
      :submit="$t('comments.save')"
      :busy="busy"
      :failure="failure"
      @send="save"
      @cancel="changed = undefined"
    />
    <template v-else>
      <MarkdownView v-if="comment.body" class="comment-body" :source="comment.body" :label="$t('comments.by', { name })" />
      <ReactionBar :reactions="comment.reactions" :me="me" :can-react="canComment" @react="react" />
      <ErrorNote v-if="failure && !deleting && !deletingOne" :error="failure" />
    </template>
    <ConfirmDialog
      v-if="canDelete"
      v-model:open="deletingOne"
      :title="$t('comments.deleteOneTitle')"
      :body="$t('comments.deleteOneBody')"
      :confirm="$t('comments.delete')"
      :action="deleteOne"
    />
    <ConfirmDialog
      v-if="canDeleteAll"
      v-model:open="deleting"
      :title="$t('comments.deleteTitle')"
      :body="$t('comments.deleteBody', thread.comments.length)"
      :confirm="$t('comments.deleteThread')"
      :action="deleteAll"
    />
  </li>
</template>

<style scoped>
.comment-body {
  font-family: inherit;
  font-size: var(--text-m);
  line-height: 1.5;
}
</style>
