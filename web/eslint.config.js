import js from '@eslint/js'
import vue from 'eslint-plugin-vue'
import ts from 'typescript-eslint'
import { downwards } from './layers.js'

export default ts.config(
  { ignores: ['dist', 'screenshots', 'src/api/gen'] },
  js.configs.recommended,
  ts.configs.recommended,
  vue.configs['flat/essential'],
  {
    languageOptions: { parserOptions: { parser: ts.parser } },
    plugins: { layers: { rules: { downwards } } },
    rules: {
      'layers/downwards': 'error',
      // TypeScript checks this itself.
      'no-undef': 'off',
      // HTML must pass the sanitiser, which returns nodes.
      'vue/no-v-html': 'error',
      // The content security policy rejects style attributes in HTML strings.
      'vue/no-static-inline-styles': 'error',
      'no-console': 'error',
      'no-restricted-properties': [
        'error',
        { property: 'innerHTML', message: 'Insert nodes; Markdown goes through renderMarkdown.' },
        { property: 'outerHTML', message: 'Insert nodes; Markdown goes through renderMarkdown.' },
      ],
    },
  },
  // New and redesigned files join this list.
  {
    files: [
      'src/features/editor/repair/{words/*,address}.ts',
      'src/features/editor/{marks/gaps,marks/withheld,typing/gaps,typing/paragraph,collaboration/withheld}.ts',
      'src/pages/note-page/openNote.ts',
      'src/lib/{markdown/withheld,properties/amount,properties/order}.ts',
    ],
    rules: { complexity: ['error', 12] },
  },
  { files: ['scripts/**', 'e2e/**', 'src/**/*.test.ts', 'src/features/reader/{MarkdownView.vue,compare.ts}'], rules: { 'no-console': 'off', 'no-restricted-properties': 'off' } },
)
