/**
 * The keys of the fields that every student's page offers on the shared board, even an empty one, by the kind of field.
 * The lab ‘the-shared-board’ writes to the last three.
 */
export const DEFAULT_KEYS = { text: 'note', list: 'snacks', counter: 'goals', value: 'captain' } as const;
