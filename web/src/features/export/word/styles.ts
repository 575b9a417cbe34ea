// The look of a Word file. Sizes of fonts are in half points, and distances in twips.
import type { IParagraphStyleOptions, IStylesOptions } from 'docx'

/** Of Word's headings. */
export const deepestLevel = 9
/** In points. */
export const tableFont = 10
/** At each side, in pixels. */
export const cellPadding = 6

const [accent, muted, line, sunken] = ['3A51A8', '595959', 'BFBFBF', 'F4F4F4']
const tones = {
  note: { color: accent, fill: 'F1F3F9' },
  tip: { color: '2A6B47', fill: 'F0F5F2' },
  warning: { color: '7A5300', fill: 'FBF5E6' },
  caution: { color: 'AD2318', fill: 'F9F0EF' },
}

type Look = Omit<IParagraphStyleOptions, 'id' | 'name'>
const style = (id: string, name: string, look: Look) => ({ id, name, basedOn: 'Normal', ...look })
const shaded = (fill: string) => ({ type: 'clear', color: 'auto', fill }) as const
const edge = (color: string, size: number, space: number) => ({ style: 'single', color, size, space }) as const

const levels = Array.from({ length: deepestLevel }, (_, at) => [
  style(`Heading${at + 1}`, `heading ${at + 1}`, {
    next: 'Normal',
    quickFormat: true,
    run: { bold: true, italics: at > 4, size: [34, 28, 24][at] ?? 22, color: at > 3 ? muted : undefined },
    paragraph: {
      outlineLevel: at,
      keepNext: true,
      keepLines: true,
      spacing: { before: at < 2 ? 320 : 240, after: 100 },
    },
  }),
  style(`TOC${at + 1}`, `toc ${at + 1}`, { paragraph: { indent: { left: 280 * at }, spacing: { after: 60 } } }),
])

/** Each direction has its own styles, because the borders of a paragraph do not follow its direction. */
function quoteStyles(direction: 'ltr' | 'rtl'): IParagraphStyleOptions[] {
  const [side, id, name] = direction === 'rtl' ? ['right', '-rtl', ' RTL'] : ['left', '', '']
  const indent = { left: 360 } // as far as the marks of a list, so that the bar is straight
  const bar = (color: string) => ({ [side]: edge(color, 18, 8) })
  const callouts = Object.entries(tones).flatMap(([tone, { color, fill }]) => {
    const callout = `Callout-${tone}${id}`
    const border = { ...bar(color), top: edge(fill, 4, 4), bottom: edge(fill, 4, 4) }
    return [
      style(callout, `Callout (${tone})${name}`, { paragraph: { indent, border, shading: shaded(fill) } }),
      style(`CalloutTitle-${tone}${id}`, `Callout Title (${tone})${name}`, {
        basedOn: callout,
        next: callout,
        run: { bold: true, color },
        paragraph: { keepNext: true, spacing: { after: 60 } },
      }),
    ]
  })
  const quote = { quickFormat: direction === 'ltr', run: { color: muted }, paragraph: { indent, border: bar(line) } }
  return [style(`Quote${id}`, `Quote${name}`, quote), ...callouts]
}

/** Without the rule, LibreOffice takes the height as fixed, and cuts pictures off. */
const singleSpaced = { line: 240, lineRule: 'auto' } as const

const code = { font: 'Courier New', noProof: true }
const codeEdge = edge(sunken, 4, 5)

const paragraphStyles: IParagraphStyleOptions[] = [
  ...levels.flat(),
  ...quoteStyles('ltr'),
  ...quoteStyles('rtl'),
  style('Title', 'Title', {
    next: 'Normal',
    quickFormat: true,
    run: { bold: true, size: 48 },
    paragraph: { keepNext: true, spacing: { after: 280 } },
  }),
  style('TOCHeading', 'TOC Heading', {
    run: { bold: true, size: 28 },
    paragraph: { keepNext: true, spacing: { after: 0 } },
  }),
  style('SourceCode', 'Source Code', {
    run: { ...code, size: 18 },
    paragraph: {
      shading: shaded(sunken),
      border: { top: codeEdge, left: codeEdge, bottom: codeEdge, right: codeEdge },
      indent: { left: 110, right: 110 },
      spacing: { ...singleSpaced, before: 120, after: 180 },
    },
  }),
  style('FoldTitle', 'Fold Title', { next: 'Normal', run: { bold: true }, paragraph: { keepNext: true } }),
  style('Figure', 'Figure', { next: 'Normal', paragraph: { alignment: 'center' } }),
  style('TableText', 'Table Text', {
    run: { size: tableFont * 2 },
    paragraph: { spacing: { ...singleSpaced, before: 50, after: 50 } },
  }),
  style('TableHeading', 'Table Heading', { basedOn: 'TableText', run: { bold: true }, paragraph: { keepNext: true } }),
  style('Gap', 'Gap', { next: 'Normal', run: { size: 12 }, paragraph: { spacing: { after: 0 } } }),
  style('Footer', 'footer', { run: { size: 18, color: muted }, paragraph: { alignment: 'center' } }),
]

export function stylesFor(text: string, tag: string): IStylesOptions {
  const font = { ascii: 'Calibri', hAnsi: 'Calibri', cs: 'Arial' }
  const language = languagesOf(text, tag)
  return {
    default: {
      document: {
        run: { font, size: 22, language },
        paragraph: { spacing: { after: 140, line: 264, lineRule: 'auto' } },
      },
      listParagraph: { paragraph: { spacing: { after: 70 } } },
      hyperlink: { run: { color: accent, underline: {} } },
    },
    paragraphStyles,
    characterStyles: [{ id: 'InlineCode', name: 'Inline Code', run: { ...code, shading: shaded(sunken) } }],
  }
}

/** Word has one language for each kind of script, and wants a region for it. */
function languagesOf(text: string, tag: string) {
  const { language, script, region } = new Intl.Locale(tag).maximize()
  const own = `${language}-${region}`
  const rightToLeft = /\p{Script=Hebrew}/u.test(text) ? 'he-IL' : 'ar-SA'
  return {
    value: /^(?:Latn|Cyrl|Grek)$/.test(script!) ? own : 'en-US',
    eastAsia: eastAsianLanguageOf(text),
    bidirectional: /^(?:Hebr|Arab|Thai|Deva)$/.test(script!) ? own : rightToLeft,
  }
}

/** Word chooses the font and the line breaks of Chinese characters by it. */
function eastAsianLanguageOf(text: string): string {
  if (/[\p{Script=Hiragana}\p{Script=Katakana}]/u.test(text)) return 'ja-JP'
  return /\p{Script=Hangul}/u.test(text) ? 'ko-KR' : 'zh-CN'
}

const borders = ['top', 'left', 'bottom', 'right', 'insideH', 'insideV'].map(
  (side) => `<w:${side} w:val="single" w:sz="4" w:space="0" w:color="${line}"/>`,
)
const margins = ['left', 'right'].map((side) => `<w:${side} w:w="${cellPadding * 15}" w:type="dxa"/>`)

/** The library has no options for the style of a table. */
export const tableStyle = [
  '<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">',
  '<w:style w:type="table" w:styleId="TableGrid"><w:name w:val="Table Grid"/><w:tblPr>',
  `<w:tblBorders>${borders.join('')}</w:tblBorders><w:tblCellMar>${margins.join('')}</w:tblCellMar>`,
  '</w:tblPr></w:style></w:styles>',
].join('')

export const styleMap = {
  ...Object.fromEntries(paragraphStyles.map(({ id }) => [`[data-style="${id}"]`, id])),
  ':not(pre) > code, .formula-wrong:not(.formula-block)': 'InlineCode',
  table: 'TableGrid',
}

/** The library makes these direct formats. With `inherit`, its own defaults give way to the styles above. */
export const stylesheet = `
  pre, code { font-family: inherit }
  th { font-weight: inherit; text-align: inherit; background: #${sunken} }
  table { table-layout: fixed }
  blockquote { margin: 0 }
  blockquote blockquote { margin-left: 36pt }
  blockquote pre, blockquote table { margin-left: 18pt }
  hr { border-top: 1px solid #${line} }
  article > ul, article > ol { margin-bottom: 7pt }
  ul > .task { list-style: none }
  a code { color: #${accent}; text-decoration: underline }
  nav a { text-decoration: none }
  .chapter-main { break-before: page }
  .formula-block { display: block; text-align: center }
  .formula-block.formula-wrong { font-family: monospace; white-space: pre-line }
  .align-center { text-align: center }
  /* In a paragraph from right to left, Word swaps the two sides. */
  .align-right:not([dir=rtl]), .align-left[dir=rtl] { text-align: right }
  .mention, .tok-definition, .tok-propertyName { color: #${accent} }
  .due { background: #e6e9f7 }
  .diagram-problem { color: #${tones.caution.color} }
  .tok-comment { color: #${muted} }
  .tok-keyword, .tok-operator, .tok-meta { color: #8a2a7c }
  .tok-string, .tok-string2 { color: #2a6b47 }
  .tok-number, .tok-bool, .tok-atom, .tok-literal { color: #9a4a00 }
  .tok-typeName, .tok-className, .tok-namespace { color: #1d6577 }
`
