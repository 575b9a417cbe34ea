/** Follows a person's id where their assistant is meant. */
export const assistantMark = '/assistant'
