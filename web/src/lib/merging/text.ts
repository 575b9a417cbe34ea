import { ChangeSet, Text } from '@codemirror/state'
import { changes } from './diff'

/** The text of a note as the editor and the server count it: every kind of line break is one unit. */
export const textOf = (body: string): Text => Text.of(body.split(/\r\n?|\n/))

const strings = new WeakMap<Text, string>()

/** The text as a string. Repeated calls for the same text cost nothing. */
export function stringOf(text: Text): string {
  let string = strings.get(text)
  if (string === undefined) strings.set(text, (string = text.toString()))
  return string
}

/** A change that turns one text into another and keeps the words that are in both. */
export const changeBetween = (before: Text, after: Text): ChangeSet =>
  ChangeSet.of(changes(stringOf(before), stringOf(after)), before.length)
