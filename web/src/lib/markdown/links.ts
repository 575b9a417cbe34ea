import { markdownOfText } from './text'

/** A Markdown link. Its text shows as it is given. */
export const linkTo = (text: string, address: string): string => `[${markdownOfText(text, 'link')}](${address})`

/** Links to people, groups and notes contain ids, so they survive new names and titles. */
export const mentionAddress = ({ id, group }: { id: string; group?: boolean }): string => `/${group ? 'groups' : 'people'}/${id}`
export const mentionLink = (name: string, address: string): string => linkTo(`@${name}`, address)
export const noteLink = (id: string, title: string): string => linkTo(title, `/n/${id}`)
