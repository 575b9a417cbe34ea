/** The texts about incomplete pastes. */
export default {
  media: (count: number) =>
    count === 1
      ? '1 picture or embedded item could not be pasted. Copy it alone, or add it as a file or link.'
      : `${count} pictures or embedded items could not be pasted. Copy each alone, or add them as files or links.`,
  cut: (limit: number) => `The end of the pasted text is missing. This field takes ${limit} characters.`,
}
