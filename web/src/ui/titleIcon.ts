/** The start of a pictograph, a flag or a keycap. Unicode also counts the legal signs as pictographs. */
const emojiStart = /^(?:(?![©®™])\p{Extended_Pictographic}|\p{Regional_Indicator}{2}|[\d#*]\uFE0F?\u20E3)/u

/** Splits a title into the emoji that begins it, and the rest. An emoji that is the whole title stays its text. */
export function splitIcon(title: string): { icon?: string; text: string } {
  if (!emojiStart.test(title)) return { text: title }
  const icon = new Intl.Segmenter().segment(title).containing(0)!.segment
  const text = title.slice(icon.length).trimStart()
  return text ? { icon, text } : { text: title }
}
