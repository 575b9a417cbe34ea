// Small exports, laid out as each program writes them.
import { pixel } from './pixel'
import { tarOf } from './tar'
import { type Files, zipOf } from './zip'

const [created, updated] = ['2019-05-01T10:00:00Z', '2021-06-02T11:00:00Z']

export const joplin: Files = {
  'Home/Frogs.md':
    '---\ntitle: "Frogs: a list"\nupdated: 2021-06-02 11:00:00Z\ncreated: 2019-05-01 10:00:00Z\nsource: https://example.org/frogs\ntags:\n  - pond life\n---\n\n- [x] Count them\n\n![frog.png](../_resources/0a1b.png) [Toads](../Home/Toads.md)',
  'Home/Toads.md': '---\ntitle: Toads\n---\n\nDry.',
  '_resources/0a1b.png': pixel,
}

const id = (letter: string) => letter.repeat(32)
const item = (letter: string, text: string, fields: object) => ({
  [`${id(letter)}.md`]: `${text}\n\n${Object.entries({ id: id(letter), ...fields }).map(([name, value]) => `${name}: ${value}`).join('\n')}`,
})

export const jex: Files = {
  'notes.jex': tarOf({
    ...item('a', 'Pond', { type_: 2 }),
    ...item('b', `Newts\n\n![newt.png](:/${id('d')}) [Snails](:/${id('c')})`, { parent_id: id('a'), order: 1, user_created_time: created, user_updated_time: updated, type_: 1 }),
    ...item('c', 'Snails\n\n<b>Slow</b>', { parent_id: id('a'), order: 2, is_todo: 1, todo_completed: 1, markup_language: 2, type_: 1 }),
    ...item('d', 'newt.png', { type_: 4 }),
    ...item('e', 'wet', { type_: 5 }),
    ...item('f', '', { note_id: id('b'), tag_id: id('e'), type_: 6 }),
    [`resources/${id('d')}.png`]: pixel,
  }),
}

const info = (more: object) => JSON.stringify({ 'net.shinyfrog.bear': { uniqueIdentifier: 'A1', creationDate: created, modificationDate: updated, ...more } })

export const bear: Files = {
  'Notes.bear2bk/Hedge.textbundle/text.md': '# Hedge\n[[Shears/Care]] #garden #next year#\n\n![](assets/hedge.png)<!-- {"width":80} -->',
  'Notes.bear2bk/Hedge.textbundle/assets/hedge.png': pixel,
  'Notes.bear2bk/Hedge.textbundle/info.json': info({ pinned: 1 }),
  'Notes.bear2bk/2.textbundle/text.md': '# Shears \n## Care',
  'Notes.bear2bk/2.textbundle/info.json': info({ archived: 1 }),
}

const wikiPage = (title: string, html: string) =>
  `<div id="main-header"><ol id="breadcrumbs"><li><a href="index.html">Ops</a></li></ol><span id="title-text">Ops : ${title}</span></div><div id="content"><div id="main-content">${html}</div></div>`

export const confluence: Files = {
  'OPS/index.html':
    '<div id="main-header"><span id="title-text">Space Details:</span></div><div id="content"><div id="main-content" class="pageSection"><table><tr><th>Key</th><td>OPS</td></tr><tr><th>Name</th><td>Ops</td></tr></table></div>' +
    '<ul><li><a href="Rules_2.html">Rules</a></li><li><a href="Deploy_1.html">Deploy</a></li></ul></div>',
  'OPS/Deploy_1.html': wikiPage(
    'Deploy',
    '<div class="confluence-information-macro confluence-information-macro-warning"><p class="title">Careful</p><div><p>Not on Fridays.</p></div></div>' +
      '<pre data-syntaxhighlighter-params="brush: bash; gutter: false">make up</pre>' +
      '<div class="expand-container"><div class="expand-control">Why</div><div><p>See <a href="Rules_2.html#Rules-Oldones">this</a>.</p></div></div>' +
      '<img src="images/icons/bullet_blue.gif"><a href="attachments/1/7.txt">steps.txt</a>',
  ),
  'OPS/Rules_2.html': wikiPage('Rules', '<h2 id="Rules-Oldones">Old ones</h2>'),
  'OPS/attachments/1/7.txt': 'first',
  'OPS/styles/site.css': '',
}

export const logseq: Files = {
  'graph/logseq/config.edn': '{}',
  'graph/logseq/bak/pages/garden/old.md': '- old',
  'graph/pages/garden.md':
    'title:: Garden: 2024\ntags:: home, [[green things]], #outside\nalias:: Yard\nowner:: Ann\n\n- TODO Dig\n  id:: 6571c2a1-0000-4000-8000-000000000001\n  collapsed:: true\n\t- DONE Buy a spade\n- ![bed](../assets/bed.png){:height 1, :width 1}\n- ```\n  - TODO stays\n  ```',
  'graph/pages/plants___roses.md': '- LATER Cut, see [[Yard]]',
  'graph/journals/2019_05_01.md': '- [[Garden: 2024]] and [[plants/roses]]',
  'graph/assets/bed.png': pixel,
}

export const hedgeDoc: Files = {
  'Retro.md': '# Retro\n\n###### tags: `team` `every week`\n\n- [ ] Ask Ben',
  'Agenda.md': '---\ntitle: Agenda\ntags: team, next week\n---\nFirst.',
}

export const outline: Files = {
  'Handbook/In%2FOut.md': ['# In/Out\n\n[Desks](./In%252FOut/Desks%20(1).md)\n\n![](uploads/u1/a1/door.png " =1x1")', { comment: JSON.stringify({ createdAt: created, updatedAt: updated }) }],
  'Handbook/In%2FOut/Desks (1).md': '# Desks\n\n| Who | Where |\n|----|----|\n| Ann | 1 |',
  'Handbook/uploads/u1/a1/door.png': pixel,
}

export const docmost: Files = {
  'Our team.md': '# Our team\n\n[Roles](Our%20team/Roles.md)\n\n![all.png](files/f1/all.png)',
  '/files/f1/all.png': pixel,
  'Our team/Roles.md': '# Roles\n\n| Who | Does |\n| --- | --- |\n| Ann | all |\n\n![all.png](files/f2/all.png)',
  'Our team//files/f2/all.png': pixel,
  'docmost-metadata.json': JSON.stringify({ source: 'docmost', pages: { 'Our%20team/Roles.md': { parentPath: 'Our%20team.md', createdAt: created, updatedAt: updated } } }),
}

const memo = (uid: string, more: object) => JSON.stringify({ uid, createTime: created, updateTime: updated, contentPath: `memos/${uid}.md`, ...more })

export const memos: Files = {
  'manifest.json': JSON.stringify({ format: 'memos-export', formatVersion: '1.0' }),
  'memos/Ab3k.json': memo('Ab3k', {
    tags: ['work'],
    attachments: [{ filename: 'the board.png', path: 'attachments/a1/the board.png' }, { filename: 'spec.pdf', externalLink: 'https://example.org/spec.pdf' }],
  }),
  'memos/Ab3k.md': '# Sprint\n\n- [ ] Plan #work',
  'memos/Xy7L.json': memo('Xy7L', { parent: 'Ab3k', location: { placeholder: 'Office' } }),
  'memos/Xy7L.md': 'Done by noon',
  'attachments/a1/the board.png': pixel,
}

const [trips, rome] = ['0123456789abcdef0123456789abcdef', 'fedcba9876543210fedcba9876543210']
const page = (title: string, body: string) => `<html><head><title>${title}</title></head><body><article class="page sans"><header><h1 class="page-title">${title}</h1></header><div class="page-body">${body}</div></article></body></html>`
const todo = (state: string, text: string) => `<div style="display:contents"><ul class="to-do-list"><li><div class="checkbox checkbox-${state}"></div> <span>${text}</span><div class="indented"></div></li></ul></div>`

export const notionHtml: Files = {
  [`Trips ${trips}.html`]: page(
    'Trips',
    '<table class="collection-content"><thead><tr><th><span class="icon property-icon"><img src="https://example.org/icons/font_gray.svg"></span>Name</th><th>With</th><th>Paid</th></tr></thead><tbody><tr>' +
      `<td class="cell-title"><a href="Trips%20${trips}/Rome%20${rome}.html">Rome</a></td><td><span class="selected-value">Ann</span><span class="selected-value">Ben</span></td><td><div class="checkbox checkbox-on"></div></td></tr></tbody></table>`,
  ),
  [`Trips ${trips}/Rome ${rome}.html`]: page('Rome', `${todo('on', 'Book')}${todo('off', 'Pack')}<figure class="image"><a href="Rome%20${rome}/map.png"><img src="Rome%20${rome}/map.png"></a></figure>`),
  [`Trips ${trips}/Rome ${rome}/map.png`]: pixel,
}

export const notionMarkdown: Files = {
  [`Books ${trips}.md`]: `# Books\n\n[Read](Books%20${trips}/Read%20${rome}.csv)`,
  [`Books ${trips}/Read ${rome}.csv`]: '\ufeffName,By\r\nEmma,"Austen, Jane"\r\n',
  [`Books ${trips}/Read ${rome}/Emma ${trips}.md`]: '# Emma\n\nBy: Austen, Jane',
}

export const appleNotes: Files = {
  'iCloud Notes/Notes Details.csv': 'Title, Created On, Modified On, Pinned, Deleted\nCamp: May,05-01-2019 10:00:00,06-02-2021 11:00:00,No,No\n',
  'iCloud Notes/Notes/Outside/Camp May/Camp May.txt': 'Camp: May\n\t✓\tTent\n\t◦\tStove\n\ufffc\nFor *two* #summer\n\ufffc',
  'iCloud Notes/Notes/Outside/Camp May/Attachment-1.png': pixel,
  'iCloud Notes/Notes/Outside/Camp May/Attachment.png': pixel,
  'iCloud Notes/Notes/Costs/Costs.txt': 'Costs\nThe table:\n\ufffc',
  'iCloud Notes/Recently Deleted/Old/Old.txt': 'Old',
}

export const evernote: Files = {
  'Tasks.enex':
    '<en-export><note><title>Move</title><content><![CDATA[<en-note><ul style="--en-todo:true;"><li style="--en-checked:true;"><div>Boxes</div></li><li style="--en-checked:false;"><div>Van</div></li></ul>' +
    '<p>Then:</p><div style="--en-task-group:true; --en-id:g1;">Content not supported</div><p>Rest.</p></en-note>]]></content><created>20190501T100000Z</created>' +
    '<note-attributes><source-url>https://example.org/move</source-url></note-attributes>' +
    '<task><title>Paint</title><taskStatus>completed</taskStatus><taskGroupNoteLevelID>g1</taskGroupNoteLevelID></task></note></en-export>',
}

const office = 'http://schemas.openxmlformats.org'
const relation = (type: string, target: string) => `<Relationships xmlns="${office}/package/2006/relationships"><Relationship Id="r" Type="${office}/officeDocument/2006/relationships/${type}" Target="${target}"/></Relationships>`
const run = (text: string) => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`
const drawing =
  `<w:drawing><wp:inline xmlns:wp="${office}/drawingml/2006/wordprocessingDrawing"><wp:docPr id="1" descr="Plan"/><a:graphic xmlns:a="${office}/drawingml/2006/main"><a:graphicData>` +
  `<pic:pic xmlns:pic="${office}/drawingml/2006/picture"><pic:blipFill><a:blip xmlns:r="${office}/officeDocument/2006/relationships" r:embed="r"/></pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing>`

export const word: Files = {
  'Kitchen.docx': await zipOf({
    '_rels/.rels': relation('officeDocument', 'word/document.xml'),
    'docProps/core.xml':
      `<cp:coreProperties xmlns:cp="${office}/package/2006/metadata/core-properties" xmlns:dcterms="http://purl.org/dc/terms/"><cp:keywords>house; to do</cp:keywords><cp:category>Plans</cp:category>` +
      `<dcterms:created>${created}</dcterms:created><dcterms:modified>${updated}</dcterms:modified></cp:coreProperties>`,
    'word/_rels/document.xml.rels': relation('image', 'media/image1.png'),
    'word/media/image1.png': pixel,
    'word/header1.xml': '<w:hdr><w:p><w:r><w:t>Draft</w:t></w:r></w:p></w:hdr>',
    'word/document.xml':
      `<w:document xmlns:w="${office}/wordprocessingml/2006/main" xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml"><w:body><w:p><w:r><w:rPr><w:b/></w:rPr><w:t>Bold</w:t></w:r>${run(' and not')}</w:p>` +
      `<w:p><w:sdt><w:sdtPr><w14:checkbox><w14:checked w14:val="1"/></w14:checkbox></w:sdtPr><w:sdtContent>${run('☒')}</w:sdtContent></w:sdt>${run(' Measure')}</w:p>` +
      `<w:p>${run('☐ Order')}</w:p><w:p><w:r>${drawing}</w:r></w:p></w:body></w:document>`,
  }),
}
