/** The texts about files in notes. */
export default {
  add: 'Add pictures or files',
  keepMetadata: 'Keep place and camera data',
  stripped: (name: string) => `“${name}” was added without its place and camera data.`,
  keepsMetadata: (name: string) => `Readers can now see where and when “${name}” was taken.`,
  picture: 'Picture',
  enlarge: (name: string) => (name ? `Enlarge “${name}”` : 'Enlarge the picture'),
  save: 'Save the picture',
  sending: (percent: number) => `Sending: ${percent} %`,
  refused: (reason: string) => `Not sent. ${reason}`,
  giveUp: 'Do not send it',
  absent: (name: string) => `“${name}” is not here. It may still be on its way: try again.`,
  away: (name: string) => `“${name}” cannot be loaded now. Try again.`,
  unknown: (name: string) => `Your browser cannot show “${name}”. Save it instead.`,
  loading: 'Loading…',
  newNote: 'There is no connection. You can add files as soon as this note was sent.',
}
