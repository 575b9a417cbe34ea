/** The texts of the list of tasks and of the date picker. They load with these. */
export default {
  tasks: {
    group: { overdue: 'Overdue', today: 'Today', upcoming: 'Upcoming', undated: 'Without a date', done: 'Done' },
    person: 'Assigned to',
    me: 'Me',
    findPerson: 'Find more people',
    empty: 'You have no open tasks. Tasks that mention you appear here, and so do those in your unshared notes.',
    none: 'No task matches.',
    truncated: '“{title}” has more than 5,000 tasks. Only the first ones are listed.',
    readOnly: 'read only',
    ticked: 'Done: {text}',
    reopened: 'Open again: {text}',
    due: 'Due date',
    addDate: 'Add a date',
    noDate: 'No date',
    tomorrow: 'Tomorrow',
    previousMonth: 'Previous month',
    nextMonth: 'Next month',
  },
}
