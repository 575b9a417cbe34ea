/** A template is a note with this tag. */
export const templateTag = 'template'
