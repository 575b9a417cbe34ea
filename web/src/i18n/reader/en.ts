/** The texts of a note that is read, in the app and on the page for public links. */
export default {
  image: 'Show the image from {host}',
  imageNamed: 'Show “{alt}” from {host}',
  imageWhy: 'If you load the image, {host} learns that you are reading this note.',
  done: 'Done:',
  open: 'To do:',
  heading: 'Link to this heading',
  copy: 'Copy the code',
  contents: 'Contents',
  untitled: 'Untitled',
  noNote: 'deleted, or not shared with you',
  visitor: 'visitor',
  nobody: 'no longer here',
}
