/** A start, one piece repeated, another piece repeated, and an end. */
export type Shape = readonly [start: string, first: string, second: string, end?: string]

export function textOf([start, first, second, end = '']: Shape, size: number): string {
  const half = (piece: string) => piece.repeat(size / 2 / piece.length)
  return start + half(first) + half(second) + end
}

const starts = [
  '',
  'a',
  '---\n',
  '---\nkey: ',
  '---\nkey:\n',
  '# a',
  '- [ ] ',
  '> ',
  '```\n',
  '|a|\n|-|\n',
  '[a]: /b\n\n',
]
const ends = ['', 'a', '\n---\n']
const signs = [
  ...' \t\n*_~=`$[]()<>{}!#-+|\\:,.&@"\'^%?/a1é📅',
  ...[' ', '\n', 'a', 'a ', '\n\n', '\n  ', '- ', '1. ', '> ', ': ', '**', '==', '```', '---', '](', '[[', '[^', '[@'],
  ...['[a](/b)', '[ ] ', 'due::', '<img ', '<details>', 'https://a.bc', 'a: b\n'],
]

export function randomShape(random: (below: number) => number): Shape {
  const oneOf = (all: string[]) => all[random(all.length)]!
  const piece = () => Array.from({ length: 1 + random(3) }, () => oneOf(signs)).join('')
  return [oneOf(starts), piece(), piece(), oneOf(ends)]
}

/** Texts that have been too slow for a function here, or are known to be hard for parsers. */
export const knownShapes: Shape[] = [
  ['---\nkey: ', 'word ', '\n  a', '\n---\n'],
  ['---\nkey: a', ' ', ' ', 'a\n---\n'],
  ['# a', ' ', ' ', 'a'],
  ['a', '\n', '\n', 'a'],
  ['', '[', '[@', '*'],
  ['', '[a](', ' _a'],
  ['', '[a](/b)[', 'a'],
  ['<', 'a:', ' ==a'],
  ['', 'https://a.bc<', 'https://'],
  ['', '*a ', 'a* '],
  ['', "'==", "'=="],
  ['', ' ==a', 'a== '],
  ['', '*==', '*=='],
  ['', 'a*a**', 'a*a**'],
  ['', '***a*** ', '[a](/b)'],
  ['', '*a** ', '*a** '],
  ['', '[*a](/b) a* ', 'a'],
  ['a\n|a|\n', '\t', ' ', 'a'],
  ['', '> ', '- '],
  ['```\n', '- ', '+'],
  ['', '[^', '<'],
  ['https://a.bc/', '_', '_', 'a'],
]
