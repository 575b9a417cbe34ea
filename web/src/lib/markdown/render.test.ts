// @vitest-environment jsdom
import { describe, expect, it } from 'vitest'
import { timeLimit } from '@/testing/timeLimit'
import { outlineOf } from './headings'
import { drawLate } from './late'
import { oneLine, plain } from './plain'
import { renderMarkdown, sanitize } from './render'

function html(source: string): string {
  const host = document.createElement('div')
  host.append(renderMarkdown(source))
  return host.innerHTML
}

describe('what is hostile does nothing', () => {
  const hostile: [string, string][] = [
    ['javascript link', '[a](javascript:alert(1))'],
    ['javascript link in capitals', '[a](JaVaScRiPt:alert(1))'],
    ['javascript link with entities', '[a](&#106;avascript&colon;alert(1))'],
    ['javascript link with a tab', '[a](java\tscript:alert(1))'],
    ['javascript link with an encoded newline', '[a](java%0ascript:alert(1))'],
    ['javascript link with a control character', '[a](\u0001javascript:alert(1))'],
    ['javascript autolink', '<javascript:alert(1)>'],
    ['javascript reference', '[a]\n\n[a]: javascript:alert(1)'],
    ['vbscript link', '[a](vbscript:msgbox(1))'],
    ['data link', '[a](data:text/html;base64,PHNjcmlwdD5hbGVydCgxKTwvc2NyaXB0Pg==)'],
    ['data image', '![a](data:image/svg+xml;base64,PHN2Zz48L3N2Zz4=)'],
    ['javascript image', '![a](javascript:alert(1))'],
    ['protocol-relative link', '[a](//evil.example/x)'],
    ['file link', '[a](file:///etc/passwd)'],
    ['blob link', '[a](blob:https://evil.example/1)'],
    ['script', '<script>alert(1)</script>'],
    ['image handler', '<img src=x onerror=alert(1)>'],
    ['svg handler', '<svg onload=alert(1)><animate onbegin=alert(1)></svg>'],
    ['math mutation', '<math><mtext><table><mglyph><style><!--</style><img title="--&gt;&lt;img src=1 onerror=alert(1)&gt;">'],
    ['style mutation', '<svg></p><style><a id="</style><img src=1 onerror=alert(1)>">'],
    ['noscript mutation', '<noscript><p title="</noscript><img src=x onerror=alert(1)>">'],
    ['clobbering', '<form id=body><input name=attributes><a id=location href=x></a></form>'],
    ['base', '<base href="https://evil.example/">'],
    ['meta refresh', '<meta http-equiv=refresh content="0;url=https://evil.example">'],
    ['form', '<form action="https://evil.example"><button>go</button></form>'],
    ['frame', '<iframe srcdoc="<script>alert(1)</script>"></iframe>'],
    ['object', '<object data="x"></object><embed src="x">'],
    ['style attribute', '<p style="position:fixed;inset:0">x</p>'],
    ['title breaking out', '[a](https://x.example "\\"onmouseover=alert(1) x=\\"")'],
    ['alt breaking out', '![" onload=alert(1) x="](https://x.example/i.png)'],
    ['address breaking out', '![a](https://x.example/"onload="alert(1))'],
    ['fence language breaking out', '```" onmouseover=alert(1) x="\ncode\n```'],
  ]

  it.each(hostile)('%s', (_, source) => {
    const host = document.createElement('div')
    host.append(renderMarkdown(source))
    for (const element of host.querySelectorAll('*')) {
      expect(element.localName).not.toMatch(/^(script|style|svg|math|img|iframe|object|embed|form|input|button|base|meta|link)$/)
      for (const { name, value } of element.attributes) {
        expect(name).not.toMatch(/^(on|style$|id$|name$|src|srcdoc$|action$)/)
        if (name === 'href') expect(value).toMatch(/^(https?:|mailto:|tel:|#|\/(?!\/))/)
        if (name === 'data-image') expect(value).toMatch(/^https?:/)
      }
    }
  })

  it('takes direction overrides out', () => {
    expect(html('exe.\u202Etxt \u202Dx')).not.toMatch(/[\u202d\u202e]/)
    expect(html('exe.&#8238;txt &#x202D;x `&#8238;`')).not.toMatch(/[\u202d\u202e]/)
  })

  it('finds nothing in a page of frames', () => {
    expect(sanitize('<a><frameset>').childNodes).toHaveLength(0)
  })

  it('stays quick on nested quotes and on one huge line', () => {
    const start = performance.now()
    renderMarkdown('>'.repeat(50_000) + 'x')
    renderMarkdown('[a]('.repeat(20_000))
    renderMarkdown('word '.repeat(200_000))
    expect(performance.now() - start).toBeLessThan(timeLimit(10_000))
  })
})

describe('what is written is shown', () => {
  it('opens links apart, without an opener', () => {
    expect(html('[a](https://example.org)')).toContain(
      '<a href="https://example.org" rel="noopener noreferrer" target="_blank">a</a>',
    )
    expect(html('see https://example.org')).toContain('rel="noopener noreferrer"')
  })

  it('loads no image by itself', () => {
    expect(html('![a cat](https://example.org/cat.png)')).toContain(
      '<span class="remote-image" data-image="https://example.org/cat.png" data-alt="a cat"></span>',
    )
  })

  it('shows tasks', () => {
    const tasks = html('- [ ] open\n- [x] done\n- [link](https://x.example)')
    expect(tasks).toContain('class="task"')
    expect(tasks).toContain('class="task task-done"')
    expect(tasks).not.toContain('[x]')
  })

  it('takes escaped brackets for text', () => {
    expect(html('- \\[x] one')).toContain('<li dir="auto">[x] one</li>')
  })

  it('aligns tables without style attributes', () => {
    const table = html('|a|b|\n|:-|-:|\n|1|2|')
    expect(table).toContain('class="align-right"')
    expect(table).not.toContain('style=')
  })

  it('finds the direction of each block by itself', () => {
    expect(html('שלום')).toContain('<p dir="auto">')
  })

  it('shows tags of HTML as the text they are', () => {
    expect(html('a <b>c</b>')).toContain('a &lt;b&gt;c&lt;/b&gt;')
  })
})

describe('outline', () => {
  it('has the headings outside of code', () => {
    expect(outlineOf('# A **b**\n```\n# no\n```\n## C #\n#no\ntext')).toEqual([
      { level: 1, text: 'A b', line: 0 },
      { level: 2, text: 'C', line: 4 },
    ])
  })

  it('has the headings that the page has, in the same order', () => {
    const source = 'Under\nlined\n---\n\n> # Quoted\n\n#\n\n- # Listed\n\n# ![](https://example.org/cat.png)\n\n# Last'
    const headings = renderMarkdown(source).querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')
    expect(outlineOf(source).map(({ level }) => `h${level}`)).toEqual([...headings].map(({ localName }) => localName))
    expect(outlineOf(source).map(({ line }) => line)).toEqual([0, 4, 8, 10, 12])
  })

  it('shows headings as they are read', () => {
    const texts = outlineOf('# **注意：**请看\n# `a_b` and snake\\_case\n# [a](https://x.example/(b)) & *c*\n# ![cat](https://x.example/cat.png)').map(({ text }) => text)
    expect(texts).toEqual(['注意：请看', 'a_b and snake_case', 'a & c', 'cat'])
  })

  it.each([
    ['**注意：**请看*重点*和~~旧价~~', '注意：请看重点和旧价'],
    ['snake\\_case, \\*, 1\\. and C:\\notes', 'snake_case, *, 1. and C:\\notes'],
    ['_all_ of my__own__file.txt, _config.yml and __init__', 'all of my__own__file.txt, _config.yml and init'],
    ['[a](https://x.example/b_(c)) <https://x.example/d>', 'a https://x.example/d'],
    ['2 * 3, *.txt and **cut…', '2 * 3, *.txt and cut…'],
    ['![curve \\[1\\].png](/files/0190#640x240)', 'curve [1].png'],
    ['See [the plan](https://x.exam…', 'See the plan'],
  ])('lists %j as %j', (source, want) => {
    expect(plain(source)).toBe(want)
  })

  it('shows no marks of a table that is cut off', () => {
    expect(oneLine('…:--|:--|--:|\n| Mia | Billing |')).toBe('… Mia Billing')
    expect(oneLine('…lling | 14:00 |\n| Ada | Sales |')).toBe('…lling 14:00 Ada Sales')
  })

  it('reads as plain text', () => {
    expect(plain('**a** `b` [c](https://d) *e*')).toBe('a b c e')
    expect(oneLine('# Title\n\n- [ ] one\n- two *three*\n\n```js\nx = a_b\n```')).toBe('Title one two three x = a_b')
    expect(oneLine('Line 0. And more - of it')).toBe('Line 0. And more - of it')
    expect(oneLine('Who:\n\n| part | who |\n| :-- | --- |\n| gateway | Ada |\n\n---\n\na | b')).toBe('Who: part who gateway Ada a | b')
  })
})

describe('what GitHub adds', () => {
  const html = (source: string) => {
    const holder = document.createElement('div')
    holder.append(renderMarkdown(source))
    return holder
  }

  const htmlOf = (source: string) => new XMLSerializer().serializeToString(renderMarkdown(source)).replace(/ (?:dir|xmlns)="[^"]*"|\n/g, '')

  it.each([
    [
      '> [!WARNING]\n> Hot!',
      '<blockquote class="callout callout-warning">' +
        '<p class="callout-head callout-untitled">Warning</p><p>Hot!</p></blockquote>',
    ],
    ['> [!other] *A*', '<blockquote class="callout callout-note"><p class="callout-head"><em>A</em></p></blockquote>'],
    ['> [!bug]- A\n> > b', '<blockquote class="callout callout-caution"><details><summary class="callout-head">A</summary><blockquote><p>b</p></blockquote></details></blockquote>'],
    [
      '> [!tip]+',
      '<blockquote class="callout callout-tip">' +
        '<details open=""><summary class="callout-head callout-untitled">Tip</summary></details></blockquote>',
    ],
    ['> [!a]b', '<blockquote><p>[!a]b</p></blockquote>'],
    ['==a==', '<p><mark>a</mark></p>'],
    ['<details>\n<summary>A</summary>\n\n- b\n</details>\nc', '<details><summary>A</summary><ul><li>b</li></ul></details><p>c</p>'],
    ['<details ontoggle="x">', '<p>&lt;details ontoggle="x"&gt;</p>'],
    ['<img onerror="x" src="/files/1" width="50%" alt="&lt;a">', '<p><span data-image="/files/1" data-alt="&lt;a" data-width="50%">&lt;a</span></p>'],
    ['<img src="https://x.example/a" width=\'1" x="\'>', '<p><span class="remote-image" data-image="https://x.example/a" data-alt=""></span></p>'],
  ])('callouts, highlights, folds and pictures: %j', (source, want) => {
    expect(htmlOf(source)).toBe(want)
  })

  it('footnotes lead there and back', () => {
    const page = html('One[^a] two[^b] again[^a]. [^none]\n\n[^a]: first\n[^b]: **second**')
    expect([...page.querySelectorAll('sup')].map(({ textContent }) => textContent)).toEqual(['1', '2', '1'])
    expect([...page.querySelectorAll('.footnotes li')].map(({ textContent }) => textContent!.trim())).toEqual(['first ↩ ↩', 'second ↩'])
    for (const link of page.querySelectorAll<HTMLAnchorElement>('sup a, .footnotes a')) expect(page.querySelector(`.place-${link.hash.slice(1)}`), link.hash).not.toBeNull()
    expect(page.textContent).toContain('[^none]')
  })

  it('a line break in a cell is one', () => {
    expect(html('| a<br>b | c<br />d |\n|--|--|').querySelectorAll('th br')).toHaveLength(2)
  })

  it.each([
    ['costs $5 and $6', []],
    ['$a$ and $b_1$.', ['a', 'b_1']],
    ['$$\na < b\n$$', ['a < b']],
    ['\\$a$ `$b$` $ c$ $d $', []],
    ['$a \\$ b$', ['a \\$ b']],
  ])('the formulas of %j are %j', (source, formulas) => {
    expect([...html(source).querySelectorAll('.formula')].map(({ textContent }) => textContent)).toEqual(formulas)
  })

  it('formulas are drawn without styles, and a wrong one stays text', async () => {
    const page = html('$a^2$ $\\frac{$ $\\href{javascript:alert(1)}{x}$')
    expect(await drawLate(page)).toBe(true)
    expect(page.querySelectorAll('math')).toHaveLength(2)
    expect(page.querySelector('.formula-wrong')!.textContent).toBe('\\frac{')
    expect(page.querySelectorAll('[style], a')).toHaveLength(0)
  })
})
