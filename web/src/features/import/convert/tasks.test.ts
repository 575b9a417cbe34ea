// @vitest-environment jsdom
import { expect, it, onTestFinished, vi } from 'vitest'
import { Workspace } from '../testdata/workspace'

const lines = (...all: string[]) => all.join('\n')
const id = 'a'.repeat(32)
const ben = '[@Ben Lee](/people/ben)'

const enex = (...tasks: string[]) =>
  `<en-export><note><title>Plan</title><content><![CDATA[<en-note></en-note>]]></content>${tasks
    .map((task) => `<task><title>Pay</title>${task}</task>`)
    .join('')}</note></en-export>`
const due = (time: string, zone: string, option = 'date_only') =>
  `<dueDate>${time}</dueDate><dueDateUIOption>${option}</dueDateUIOption><timeZone>${zone}</timeZone>`
const endsOfDay = [
  due('20310116T045959Z', 'America/New_York'),
  due('20310115T105959Z', 'Pacific/Auckland'),
  due('20310116T095959Z', 'Pacific/Honolulu'),
]
const noon = new Date(2031, 0, 15, 12)

/** The files of an export, the text of its note Plan, and the causes in its report. */
const cases: Record<string, [files: Record<string, string>, body: string, report?: string[]]> = {
  Logseq: [
    {
      'G/logseq/config.edn': '{}',
      'G/pages/Plan.md': lines(
        '- TODO Pay\n  DEADLINE: <2031-01-15 Wed>\n  By card',
        '- DOING Paint\n  SCHEDULED: <2031-01-10 Fri>\n  DEADLINE: <2031-01-15 Wed 10:00 .+1w>',
        '- CANCELED Fly\n  SCHEDULED: <2031-01-15 Wed>',
        '- ## DONE Move',
        '- Week\n  template:: week\n\t- TODO Sweep',
      ),
    },
    lines(
      '- [ ] Pay 📅 2031-01-15\n  By card',
      '- [/] Paint 🔁 .+1w ⏳ 2031-01-10 ⏰ 10:00 📅 2031-01-15',
      '- [-] Fly 📅 2031-01-15',
      '- [x] **Move**',
      '- Week\n  template:: week\n  - \\[ ] Sweep',
    ),
    ['taskDetails 1'],
  ],
  'Evernote, in the time zone of the author': [
    { 'Plan.enex': enex(...endsOfDay, '<taskStatus>completed</taskStatus><dueDate>2757600913T000000Z</dueDate>') },
    `${'- [ ] Pay 📅 2031-01-15\n'.repeat(3)}- [x] Pay`,
  ],
  'Evernote, with details': [
    {
      'Plan.enex': enex(
        `${due('20310114T233000Z', 'Asia/Tokyo', 'date_time')}<recurrence>RRULE:FREQ=WEEKLY</recurrence>`,
        '<assignee><displayName>Ben Lee</displayName></assignee>',
        '<assignee><displayName>Cy</displayName></assignee>',
      ),
    },
    lines('- [ ] Pay 🔁 FREQ=WEEKLY ⏰ 08:30 📅 2031-01-15', `- [ ] Pay ${ben}`, '- [ ] Pay @Cy'),
    ['taskDetails 1', 'assignees 1'],
  ],
  Confluence: [
    {
      'Plan_1.html': `<div id="main-header"><span id="title-text">Plan</span></div>
        <div id="content"><div id="main-content"><ul class="inline-task-list">
        <li><span><a class="confluence-userlink" href="/display/~ben">Ben Lee</a> pay
        <time datetime="2031-01-15">15 Jan 2031</time> by card</span>
        <ul class="inline-task-list"><li class="checked">Ask</li></ul></li></ul>
        <table class="confluenceTable"><tr><th>Who</th><th>What</th></tr>
        <tr><td>Cy</td><td><ul class="inline-task-list"><li>Sign</li></ul></td></tr></table>
        </div></div>`,
    },
    `- [ ] ${ben} pay by card 📅 2031-01-15\n  - [x] Ask\n\n| Who | What |\n| --- | --- |\n| Cy | ☐ Sign |`,
    ['tasksInTables 1'],
  ],
  'Notion, as Markdown': [
    {
      [`Plan ${id}.md`]: lines(
        '# Plan\n',
        '- [ ] Pay @January 15, 2031 by card',
        '- [x] Fly @2031/01/10 9:00 AM (GMT+1) → 2031/01/15',
        '- [ ] Ask @03/04/2031',
      ),
    },
    lines(
      '- [ ] Pay by card 📅 2031-01-15',
      '- [x] Fly 🛫 2031-01-10 ⏰ 9:00 AM (GMT+1) 📅 2031-01-15',
      '- [ ] Ask @03/04/2031',
    ),
    ['taskDetails 2'],
  ],
  'Notion, as HTML': [
    {
      [`Plan ${id}.html`]: `<article class="page"><h1 class="page-title">Plan</h1><div class="page-body">
        <ul class="to-do-list"><li><div class="checkbox checkbox-off"></div>
        <span>Pay <time>@January 15, 2031</time> <span class="user">@Ben Lee</span></span></li></ul></div></article>`,
    },
    `- [ ] Pay ${ben} 📅 2031-01-15`,
  ],
  'Joplin, with front matter': [
    { 'Plan.md': `---\ntitle: Plan\ncompleted?: yes\ndue: ${noon.toISOString().replace('T', ' ')}\n---\n\nBy card` },
    '- [x] Plan ⏰ 12:00 📅 2031-01-15\n\nBy card',
    ['taskDetails 1'],
  ],
  'Joplin, as JEX': [
    { [`${id}.md`]: `Plan\n\nBy card\n\nis_todo: 1\ntodo_due: ${noon.getTime()}\ntodo_completed: 0\ntype_: 1` },
    '- [ ] Plan ⏰ 12:00 📅 2031-01-15\n\nBy card',
    ['taskDetails 1'],
  ],
  Obsidian: [
    {
      'V/2031-01-15.md': 'A day',
      'V/Plan.md': lines(
        '- [/] Paint [due:: [[2031-01-15]]]',
        '- [-] Fly 🔁 every week 📅 2031-02-01',
        '- [ ] Pay 📅 2031-02-30',
        '- [>] Later\n- [1] A source',
      ),
    },
    lines(
      '- [/] Paint [due:: 2031-01-15]',
      '- [-] Fly 🔁 every week 📅 2031-02-01',
      '- [ ] Pay 📅 2031-02-30',
      '- [>] Later\n- [1] A source',
    ),
    ['taskDetails 2', 'taskStates 1'],
  ],
  'a comment of Obsidian': [{ 'Plan.md': 'Text\n\n%%\n- [ ] Hidden\n%%' }, 'Text\n\n', []],
  'an outline with an empty item': [{ 'Plan.md': '- [ ] Pay\n\t-\n- [ ] Ask' }, '- [ ] Pay\n\n\t-\n- [ ] Ask'],
}

it.each(Object.entries(cases))('the tasks of %s keep their state and date', async (_, [files, body, causes = []]) => {
  const workspace = new Workspace()
  const { report } = await workspace.imports(files)
  expect(workspace.notes.findLast(({ title }) => title === 'Plan')!.body).toBe(body)
  expect(report.map((line) => line.replace(/.*: partly /, ''))).toEqual(causes)
  expect(await workspace.imports(files)).toEqual({ made: 0, report: [] })
})

it('an engine without time zones finds the day of a task of Evernote, too', async () => {
  const formats = vi.spyOn(Intl, 'DateTimeFormat').mockImplementation(function () {
    throw new TypeError('not a constructor')
  })
  onTestFinished(() => formats.mockRestore())
  const workspace = new Workspace()
  await workspace.imports({ 'Plan.enex': enex(...endsOfDay) })
  expect(workspace.notes.at(-1)!.body).toBe('- [ ] Pay 📅 2031-01-15\n'.repeat(3).trim())
})

it("the notes in a vault's folder of templates are templates", async () => {
  const workspace = new Workspace()
  await workspace.imports({
    'V/.obsidian/templates.json': '{"folder": "Meta/Forms/"}',
    'V/Meta/Forms/Week.md': '- [ ] Sweep',
    'V/Meta/Forms of life.md': '- [ ] Read',
  })
  expect(workspace.notes.filter(({ tags }) => tags.includes('template')).map(({ title }) => title)).toEqual(['Week'])
})
