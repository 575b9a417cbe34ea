// @vitest-environment jsdom
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { renderMarkdown } from '../markdown/render'
import { size } from '@/testing/size'
import { markdownOf } from './convert'

// Only a hanging test takes this long.
vi.setConfig({ testTimeout: 120_000 })

const files = import.meta.glob<string>('./testdata/*', { query: '?raw', import: 'default', eager: true })
const clipboards = Object.keys(files).filter((name) => name.endsWith('.html'))

describe('the clipboard of', () => {
  it.each(clipboards)('%s', (name) => {
    expect(`${markdownOf(files[name]!)}\n`).toBe(files[name.replace('.html', '.md')])
  })
})

describe('pages', () => {
  it.each([
    ['<b>bold</b> and <em>more</em>', '**bold** and *more*'],
    ['A<span class="Apple-converted-space">&nbsp;</span><a href="/a">b</a><span>&nbsp;</span>c', 'A [b](/a) c'],
    ['<h2>Title</h2><p>Text</p>', '## Title\n\nText'],
    ['<ul><li>one</li><li>two</li></ul>', '- one\n- two'],
    ['<ol start="3"><li>three</li><li>four</li></ol>', '3. three\n4. four'],
    ['<a href="https://example.org">link</a>', '[link](https://example.org)'],
    ['<p>a<script>alert(1)</script><style>p{}</style></p>', 'a'],
    ['<s>gone</s>', '~~gone~~'],
    ['<b style="font-weight:normal"><p><span style="font-weight:700">bold</span><span style="font-weight:400"> plain</span></p></b>', '**bold** plain'],
    ['<b class="x">bold <span style="font-weight:bold;font-style:italic">both</span></b>', '**bold *both***'],
    ['<h2><b>Title</b></h2>', '## Title'],
    ['<table><tr><th>a</th><th>b</th></tr><tr><td><p>1</p><p>2</p></td><td>x|y</td></tr></table>', '| a | b |\n| --- | --- |\n| 1<br>2 | x\\|y |'],
    ['<table><tbody><tr><td colspan="2">a</td></tr><tr><td></td><td>2</td></tr></tbody></table>', '| a | |\n| --- | --- |\n| | 2 |'],
    ['<table><tr><td><table><tr><td>a</td><td>b</td></tr></table></td></tr><tr><td>text</td></tr></table>', '| a | b |\n| --- | --- |\n\ntext'],
    ['<table><tr><td>a</td><td>b</td></tr><tr><td>c</td><td><pre>if x:\n  y|z</pre></td></tr></table>', '| a | b |\n| --- | --- |\n| c | `if x:`<br>&nbsp;&nbsp;`y\\|z` |'],
    ['<div><img src="https://example.org/a.png"><div><pre>a</pre></div></div>', '![](https://example.org/a.png)\n\n```\na\n```'],
    ['<table><caption>c</caption><tr><th rowspan="2">a</th><th align="right">b</th></tr><tr><td><ul><li>1</li><li>2</li></ul></td></tr></table>', 'c\n\n| a | b |\n| --- | --: |\n| | • 1<br>• 2 |'],
    ['<table><tr><td>a</td><td><ol start="2"><li><div>b</div></li><li><input type="checkbox" checked>c</li></ol></td></tr></table>', '| a | 2. b<br>☑ c |\n| --- | --- |'],
    ['<ol><li>a</li><li value="7">b</li></ol>', '1. a\n7. b'],
    ['<details><summary>More</summary><p>a</p></details>', '<details><summary>More</summary>\n\na\n\n</details>'],
    ['a <span class="katex"><math><mi>x</mi><annotation encoding="application/x-tex">x_1^2</annotation></math><span>x21</span></span>', 'a $x_1^2$'],
    [`${'<div>'.repeat(300)}a<div>b</div>c`, 'a  \nb  \nc'],
  ])('%s', (html, want) => {
    expect(markdownOf(html)).toBe(want)
  })
})

describe('text', () => {
  it.each([
    // Read as it is, so it stays as it is.
    ['snake_case, a*b, 2 * 3 * 4, C# and F#, 1 < 2, AT&T, #4, a~b, x|y, [1], (a), C:\\new', undefined],
    ['see https://x.example/a_b_c?d=*e*, README.md, my_file_v2.txt and ann_b@x.example!', undefined],
    ['+1 -2 > 3 =4 5. 6) a`b 7.5 !x $y^z', undefined],
    // Read otherwise, so it is escaped.
    ['*all* and _some_ and `code` and ~~old~~', '\\*all\\* and \\_some\\_ and \\`code\\` and \\~\\~old\\~\\~'],
    ['[a](https://x.example) &amp;copy; \\*', '\\[a](https://x.example) \\&copy; \\\\*'],
    ['# one', '\\# one'],
    ['1. one', '1\\. one'],
    ['- one', '\\- one'],
    ['+ one', '\\+ one'],
    ['&gt; one', '\\> one'],
    ['---', '\\---'],
    ['```', '\\`\\`\\`'],
    ['one<br>===', 'one  \n\\==='],
    ['a | b<br>--- | ---', 'a \\| b  \n\\--- | ---'],
    ['[a]: https://x.example', '\\[a]: https://x.example'],
  ])('%j', (text, want) => {
    const markdown = markdownOf(`<p>${text}</p>`)
    expect(markdown).toBe(want ?? text)
    expect(seen(renderMarkdown(markdown))).toBe(seen(pageOf(`<p>${text}</p>`)))
  })

  it('of a task is a box as Notion writes it', () => {
    expect(markdownOf('<ul><li>[x]  one</li><li>[ ]  two</li></ul>')).toBe('- [x] one\n- [ ] two')
  })

  it('of a task is no box', () => {
    expect(renderMarkdown(markdownOf('<ul><li>[x] one</li></ul>')).querySelector('.task')).toBeNull()
  })
})

describe('links', () => {
  it.each([
    ['<a href="https://x.example/a_b">https://x.example/a_b</a>', 'https://x.example/a_b'],
    ['(<a href="https://x.example/">https://x.example</a>)', '(https://x.example)'],
    ['<a href="https://x.example/_a_">https://x.example/_a_</a>', '<https://x.example/_a_>'],
    ['<a href="https://x.example/a">https://x.example/a</a>bc', '<https://x.example/a>bc'],
    ['<a href="https://x.example/a请">https://x.example/a请</a>看', '<https://x.example/a请>看'],
    ['<a href="mailto:a_b@x.example">a_b@x.example</a>', 'a_b@x.example'],
    ['<a href="https://x.example/a_b">x.example/a_b</a>', '[x.example/a_b](https://x.example/a_b)'],
    ['<a href="https://x.example/a_(b)">a_b [1]</a>', '[a_b [1]](https://x.example/a_(b))'],
    ['<a href="https://x.example/a b)">a]</a>', '[a\\]](<https://x.example/a%20b)>)'],
    ['<a href="https://x.example" title="More">a</a>', '[a](https://x.example)'],
    ['<a href="https://x.example"><h3>a</h3><p>b</p></a>', '### [a](https://x.example)\n\n[b](https://x.example)'],
    ['<a href="ftp://x.example/a">b</a> <a href="slack://c">slack://c</a>', 'b (ftp://x.example/a) slack://c'],
    ['a <a href="javascript:alert(1)">b</a> <a href="https://x.example"></a>c', 'a b c'],
    ['<h2>a<a href="https://x.example/#a">¶</a></h2>', '## a'],
  ])('%s', (html, want) => {
    expect(markdownOf(html)).toBe(want)
  })
})

describe('formats', () => {
  it.each([
    ['<b>Note:</b>text', '**Note**:text'],
    ['<b>注意：</b>请看', '**注意：**请看'],
    ['a<i>(b)</i>c', 'a(*b*)c'],
    ['<b>one </b><b>two</b>', '**one two**'],
    ['<b><p>one</p><p>two</p></b>', '**one**\n\n**two**'],
    ['<b>one<br>two</b>', '**one**  \n**two**'],
    ['<b>see <a href="https://x.example">this</a> now</b>', '**see [this](https://x.example) now**'],
    ['<code>a <b>b</b></code> <a href="https://x.example"><code>c</code></a>', '`a b` [`c`](https://x.example)'],
    ['<code><a href="https://x.example">c</a></code>', '[`c`](https://x.example)'],
    ['10<sup>−6</sup> m<sup>2</sup>, H<sub>2</sub>O, 1<sup>st</sup>', '10⁻⁶ m², H₂O, 1st'],
    ['a <mark>b <b>c</b></mark> ==d==', 'a ==b **c**== \\=\\=d\\=\\='],
    ['<b>H<sub>2</sub>O</b>', '**H₂O**'],
    ['<div>one</div><div>two</div><div><br></div><div><b>three</b></div>', 'one  \ntwo\n\n**three**'],
    ['one<div>two</div>three<div><p>four</p></div>', 'one  \ntwo  \nthree\n\nfour'],
    ['<span style="white-space: pre-wrap">one\ntwo\n\n<b>three</b></span>', 'one  \ntwo\n\n**three**'],
  ])('%s', (html, want) => {
    expect(markdownOf(html)).toBe(want)
  })
})

describe('code', () => {
  const lines = 'if a:\n\n    b()'
  it.each([
    ['a text', '<pre>if a:\n\n    b()\n</pre>'],
    ['a <div> for each line', '<pre><code><div>if a:</div><div><br></div><div>    b()</div></code></pre>'],
    ['an empty <div>', '<pre><div><div>if a:</div><div></div><div>    b()</div></div></pre>'],
    ['a <span> for each line', '<pre><code><span class="line">if a:</span>\n<span class="line"></span>\n<span class="line">    b()</span></code></pre>'],
    ['a <span> that styles make a line', '<pre><code><span style="display: block;">if a:</span><span style="display: block;">\n</span><span style="display: block;">    b()</span></code></pre>'],
    ['a <span> and a <br>', '<pre><code><span class="token-line">if a:<br></span><span class="token-line"><br></span><span class="token-line">    b()<br></span></code></pre>'],
    ['a <br>', '<pre>if a:<br><br>&nbsp;&nbsp;&nbsp;&nbsp;b()</pre>'],
    ['a <br> without <pre>', '<p><code>if a:<br><br>&nbsp; &nbsp; b()</code></p>'],
    ['a <code> for each line', '<pre><code>if a:</code><code></code><code>    b()</code></pre>'],
    ['numbers before the lines', '<pre><code><span class="line-number">1</span>if a:\n<span class="line-number">2</span>\n<span class="line-number">3</span>    b()</code></pre>'],
    ['numbers in a column', '<div class="highlight"><table><tbody><tr><td class="gutter"><pre>1\n2\n3</pre></td><td class="code"><pre>if a:\n\n    b()\n</pre></td></tr></tbody></table></div>'],
    ['a table inside', '<pre><code><table class="hljs-ln"><tbody><tr><td class="hljs-ln-numbers">1</td><td class="hljs-ln-code">if a:</td></tr><tr><td class="hljs-ln-numbers">2</td><td class="hljs-ln-code"></td></tr><tr><td class="hljs-ln-numbers">3</td><td class="hljs-ln-code">    b()</td></tr></tbody></table></code></pre>'],
    ['a table only', '<table><tbody><tr><td class="blob-num"></td><td class="blob-code">if a:</td></tr><tr><td class="blob-num"></td><td class="blob-code"></td></tr><tr><td class="blob-num"></td><td class="blob-code">    b()</td></tr></tbody></table>'],
    ['a button', '<div><pre>if a:\n\n    b()</pre><div><button>Copy</button></div></div>'],
  ])('with %s', (_, html) => {
    expect(markdownOf(`<p>x</p>${html}<p>y</p>`)).toBe(`x\n\n\`\`\`\n${lines}\n\`\`\`\n\ny`)
  })

  it.each([
    ['<pre><code class="hljs language-go">a</code></pre>'],
    ['<pre class="brush: go">a</pre>'],
    ['<pre data-lang="go">a</pre>'],
    ['<pre class="sourceCode go"><code class="sourceCode go">a</code></pre>'],
    ['<div class="highlight highlight-source-go"><pre>a</pre></div>'],
    ['<div class="language-go"><button title="Copy"></button><span class="lang">go</span><pre><code>a</code></pre></div>'],
    ['<div><div><button>Copy</button></div><div>Go</div><div><pre><code>a</code></pre></div></div>'],
  ])('in Go: %s', (html) => {
    expect(markdownOf(html)).toBe('```go\na\n```')
  })

  it('keeps what stands beside it', () => {
    expect(markdownOf('<div><p>Example</p><div><button>Copy</button><pre>a</pre></div></div>')).toBe('Example\n\n```\na\n```')
    expect(markdownOf('<pre>a\n  ```\nb</pre>')).toBe('````\na\n  ```\nb\n````')
  })
})

const word = fc.constantFrom(
  'one', 'two', 'Note:', '(three)', '“four”', '注意：', '请看', 'snake_case', '_private', '__init__', '*', '**', '2*3*4', '~~', '`', '``', '#', '##', '1.', '2)', '-', '+', '---', '===', '&gt;', '&lt;b&gt;',
  '|', '--- | ---', '\\', '\\*', '&amp;amp;', '&amp;copy;', '!', '[', ']', '[x]', '[a](b)', '[a](https://x.example)', '[a]: b', '![a](https://x.example)', '&lt;https://x.example&gt;', 'https://x.example/a_b_c ', 'ann_b@x.example ', 'C:\\dir\\_new', ':smile:', '.',
)
const wrapped = (tags: string[], inside: fc.Arbitrary<string>) => fc.tuple(fc.constantFrom(...tags), inside).map(([tag, html]) => `<${tag}>${html}</${tag.split(' ')[0]}>`)
const formatted = ['b', 'i', 's', 'em', 'strong', 'code', 'mark', 'u', 'sup', 'span', 'span style="font-weight:700"', 'a href="https://x.example/a_(b)"']

const html = fc.letrec<{ line: string; blocks: string }>((tie) => ({
  line: fc
    .array(fc.oneof({ depthSize: 'small' }, { weight: 5, arbitrary: word }, { weight: 2, arbitrary: fc.constant(' ') }, fc.constantFrom('<br>', '&nbsp;', '\n'), wrapped(formatted, tie('line'))), { minLength: 1, maxLength: 6 })
    .map((parts) => parts.join('')),
  blocks: fc
    .array(
      fc.oneof(
        { depthSize: 'small' },
        { weight: 4, arbitrary: wrapped(['p', 'p', 'div', 'h2', 'pre', 'pre', 'li'], tie('line')) },
        tie('line'),
        wrapped(['div', 'blockquote', 'b', 'a href="https://x.example"'], tie('blocks')),
        wrapped(['ul', 'ol'], fc.array(wrapped(['li'], fc.oneof(tie('line'), tie('blocks'))), { minLength: 1, maxLength: 3 }).map((items) => items.join(''))),
        fc.array(fc.array(wrapped(['td', 'th'], tie('line')), { minLength: 2, maxLength: 3 }), { minLength: 1, maxLength: 3 }).map((rows) => `<table>${rows.map((cells) => `<tr>${cells.join('')}</tr>`).join('')}</table>`),
      ),
      { minLength: 1, maxLength: 3 },
    )
    .map((parts) => parts.join('')),
})).blocks

it('whatever is pasted reads as it did', () => {
  fc.assert(
    fc.property(html, (source) => {
      expect(seen(renderMarkdown(markdownOf(source)))).toBe(seen(pageOf(source)))
    }),
    { numRuns: size(50, 300), seed: 1 }, // a fixed seed: the pages that chance makes have no end
  )
})

/** What a reader sees of a page, without spaces: converting may change those between blocks. */
const seen = (page: Node) => page.textContent!.replace(/\s/g, '')

function pageOf(html: string): HTMLElement {
  return new DOMParser().parseFromString(html, 'text/html').body
}
