import { type LanguageSupport, LanguageDescription, type StreamParser, StreamLanguage, LanguageSupport as Support } from '@codemirror/language'

const language = (name: string, alias: string[], load: () => Promise<LanguageSupport>) => LanguageDescription.of({ name, alias, load })
const stream = (parser: StreamParser<unknown>) => new Support(StreamLanguage.define(parser))

/** The languages in which code is coloured. Each loads when a note has some of it. */
export const languages: LanguageDescription[] = [
  language('C', ['h'], () => import('@codemirror/lang-cpp').then(({ cpp }) => cpp())),
  language('C++', ['cpp', 'cc', 'hpp'], () => import('@codemirror/lang-cpp').then(({ cpp }) => cpp())),
  language('C#', ['csharp', 'cs'], () => import('@codemirror/legacy-modes/mode/clike').then(({ csharp }) => stream(csharp))),
  language('CSS', [], () => import('@codemirror/lang-css').then(({ css }) => css())),
  language('Diff', ['patch'], () => import('@codemirror/legacy-modes/mode/diff').then(({ diff }) => stream(diff))),
  language('Dockerfile', ['docker'], () => import('@codemirror/legacy-modes/mode/dockerfile').then(({ dockerFile }) => stream(dockerFile))),
  language('Go', ['golang'], () => import('@codemirror/lang-go').then(({ go }) => go())),
  language('HTML', ['vue'], () => import('@codemirror/lang-html').then(({ html }) => html())),
  language('Java', [], () => import('@codemirror/lang-java').then(({ java }) => java())),
  language('JavaScript', ['js', 'jsx', 'mjs'], () => import('@codemirror/lang-javascript').then(({ javascript }) => javascript({ jsx: true }))),
  language('JSON', ['json5'], () => import('@codemirror/lang-json').then(({ json }) => json())),
  language('Kotlin', ['kt'], () => import('@codemirror/legacy-modes/mode/clike').then(({ kotlin }) => stream(kotlin))),
  language('PHP', [], () => import('@codemirror/lang-php').then(({ php }) => php({ plain: true }))),
  language('PowerShell', ['ps1'], () => import('@codemirror/legacy-modes/mode/powershell').then(({ powerShell }) => stream(powerShell))),
  language('Python', ['py'], () => import('@codemirror/lang-python').then(({ python }) => python())),
  language('Ruby', ['rb'], () => import('@codemirror/legacy-modes/mode/ruby').then(({ ruby }) => stream(ruby))),
  language('Rust', ['rs'], () => import('@codemirror/lang-rust').then(({ rust }) => rust())),
  language('Shell', ['sh', 'bash', 'zsh', 'console'], () => import('@codemirror/legacy-modes/mode/shell').then(({ shell }) => stream(shell))),
  language('SQL', [], () => import('@codemirror/lang-sql').then(({ sql }) => sql())),
  language('Swift', [], () => import('@codemirror/legacy-modes/mode/swift').then(({ swift }) => stream(swift))),
  language('TOML', ['ini'], () => import('@codemirror/legacy-modes/mode/toml').then(({ toml }) => stream(toml))),
  language('TypeScript', ['ts', 'tsx'], () => import('@codemirror/lang-javascript').then(({ javascript }) => javascript({ jsx: true, typescript: true }))),
  language('XML', ['svg'], () => import('@codemirror/lang-xml').then(({ xml }) => xml())),
  language('YAML', ['yml'], () => import('@codemirror/lang-yaml').then(({ yaml }) => yaml())),
]

/** The language of a block that begins like this: ```js title="a". */
export const languageOf = (info: string): LanguageDescription | null => LanguageDescription.matchLanguageName(languages, /^[^\s{,:]*/.exec(info)![0], false)
