/**
 * The reasons that a teacher can be given for a node's refusal of an order. The projector shows them as its own words,
 * so a student's tab may only choose among them.
 */
const ORDER_REFUSALS = [
  'This tab is not a node yet.',
  'This tab is closing.',
  'This node has crashed already.',
  'This node is paused.',
  'This tab is still fetching its board.',
  'This board is full.',
  'There is no more room on this board.',
] as const;

export type OrderRefusal = (typeof ORDER_REFUSALS)[number];

/** The listed reason with which a tab's message begins, apart from the full stop. Any details after it are dropped. */
export const listedRefusalOf = (message: string): OrderRefusal | undefined =>
  ORDER_REFUSALS.find((refusal) => message.startsWith(refusal.slice(0, -1)));
