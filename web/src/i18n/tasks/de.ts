import type en from './en'

export default {
  tasks: {
    group: { overdue: 'Überfällig', today: 'Heute', upcoming: 'Demnächst', undated: 'Ohne Datum', done: 'Erledigt' },
    person: 'Zugewiesen an',
    me: 'Mich',
    findPerson: 'Weitere Personen suchen',
    empty: 'Nichts ist offen. Hier erscheinen Aufgaben, die dich erwähnen, und die aus deinen ungeteilten Notizen.',
    none: 'Keine Aufgabe passt.',
    truncated: '„{title}“ hat mehr als 5.000 Aufgaben. Nur die ersten stehen in der Liste.',
    readOnly: 'nur lesen',
    ticked: 'Erledigt: {text}',
    reopened: 'Wieder offen: {text}',
    due: 'Fälligkeit',
    addDate: 'Datum hinzufügen',
    noDate: 'Kein Datum',
    tomorrow: 'Morgen',
    previousMonth: 'Voriger Monat',
    nextMonth: 'Nächster Monat',
  },
} satisfies typeof en
