/** The keys of the fields that every student's page offers, even on an empty board. The lab writes the last three. */
export const USUAL_KEYS = { text: 'note', list: 'snacks', counter: 'goals', value: 'captain' } as const;
