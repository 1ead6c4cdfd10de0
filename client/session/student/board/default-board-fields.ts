/** The names of the shared board's fields that every student's page shows, even on an empty board, by kind of field. */
export const DEFAULT_KEYS = { text: 'note', list: 'snacks', counter: 'goals', value: 'captain' } as const;
