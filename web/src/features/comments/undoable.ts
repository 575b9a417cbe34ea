/**
 * The ids of the notes in which the person has just decided a conflict. The server makes that edit. When it arrives,
 * the editor adds it to the undo history.
 */
export const decided = new Set<string>()
