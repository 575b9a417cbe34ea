// Decides which code loads together. By itself, the bundler makes a file for each set of modules
// that two lazy parts share, and a note then needs about a hundred.
import type { Plugin } from 'vite'
import { isOfLibrary, onDemand } from './vite.libraries.ts'

/**
 * Each chunk has these modules and their imports, except those of the chunks above it.
 * The page for public links uses the first four, so they must not import the app.
 */
const chunks: Record<string, string[]> = {
  base: [
    'api/http.ts',
    'features/files/name.ts',
    'i18n/reader.ts',
    'lib/markdown/day.ts',
    'lib/markdown/emphasis.ts',
    'lib/markdown/formulas.ts',
    'lib/markdown/named.ts',
    'lib/markdown/frontMatter.ts',
    'lib/markdown/text.ts',
    'lib/markdown/view.ts',
    'pages/search/highlight.ts',
    'ui/clipboard.ts',
    'ui/inputMethod.ts',
    'ui/titleIcon.ts',
  ],
  markdown: ['lib/markdown/render.ts', 'lib/markdown/anchors.ts', 'lib/markdown/late.ts'],
  media: [
    'features/files/address.ts',
    'features/files/link.ts',
    'features/files/player.ts',
    'features/reader/fit.ts',
    'lib/markdown/copy.ts',
    'lib/markdown/diagrams.ts',
    'lib/markdown/embeds.ts',
    'ui/element.ts',
    'ui/file.ts',
  ],
  codemirror: ['lib/markdown/code.ts', '@codemirror/autocomplete/dist/index.js'],
  app: ['App.vue', 'router.ts', 'pages/shell/AppShell.vue', 'pages/home/HomePage.vue', 'pages/note-list/NotesPage.vue'],
  // Loads right after the first page.
  shell: [
    'data/offline/kept.ts',
    'features/comments/CommentsButton.vue',
    'features/device/DeviceStatus.vue',
    'features/device/fallback.ts',
    'features/sharing/PublicMark.vue',
    'pages/members/OpenDoorBanner.vue',
    'pages/members/SelfJoinBanner.vue',
    'pages/note-list/FirstSteps.vue',
    'pages/search/SearchPalette.vue',
    'pages/shell/longPaste.ts',
  ],
  editor: [
    'data/saving/session.ts',
    'features/comments/CommentedView.vue',
    'note-page/MarkdownEditor.vue',
    'note-page/NoteFiles.vue',
  ],
  yaml: ['lib/properties/read.ts', 'lib/properties/set.ts'],
  // Reka UI would fetch a popover's content when it opens, and what is typed until then would be lost.
  popover: ['Popover/PopoverContent.js', 'dist/PopoverContentNonModal.js'],
  properties: ['features/properties/PropertyForm.vue', 'features/views/NoteView.vue'],
}

export const groups = Object.entries(chunks).map(([name, modules]) => ({
  name,
  test: (id: string) => id.includes('vite/preload-helper') || modules.some((module) => id.endsWith(`/${module}`)),
}))

// The service worker downloads the files in assets for everybody, and those in its folders only when they are used.

export function chunkFileNames(chunk: { facadeModuleId?: string | null; moduleIds: string[] }): string {
  if (chunk.moduleIds.some(isOfLibrary)) return `${onDemand}/[name]-[hash].js`
  const id = chunk.facadeModuleId ?? ''
  const language = /\/i18n\/locales\/([^/]+)\//.exec(id)?.[1]
  if (language) return `assets/locales/${language}-[name]-[hash].js`
  const isOptional = /@codemirror\/(?:lang-|legacy-modes)|drawFormulas|gemoji|\/export\/(?:word\/|detect)/.test(id)
  return isOptional ? 'assets/code/[name]-[hash].js' : 'assets/[name]-[hash].js'
}

export function assetFileNames({ names }: { names: string[] }): string {
  if (names.some((name) => /^(?:Assistant-|pdf\.worker)/.test(name))) return `${onDemand}/[name]-[hash][extname]`
  const isFurtherSubset = names.some((name) => /^inter-(?!latin-wght).*\.woff2$/.test(name))
  return isFurtherSubset ? 'assets/fonts/[name]-[hash][extname]' : 'assets/[name]-[hash][extname]'
}

const noHtml = '\0no-html'

/**
 * CodeMirror's Markdown imports the parsers of HTML, CSS and JavaScript for tags, which notes treat
 * as text. Blocks of code still load these parsers when they need them.
 */
export const markdownWithoutHtml: Plugin = {
  name: 'markdown-without-html',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^@codemirror\/lang-html$/ },
    handler: (_, importer) => (importer?.includes('@codemirror/lang-markdown') ? noHtml : null),
  },
  load: {
    filter: { id: new RegExp(`^${noHtml}$`) },
    handler: () => 'export const html = () => ({ support: [], language: {} }), htmlCompletionSource = () => null',
  },
}
