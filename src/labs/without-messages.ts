/** The labs whose protocols send no messages of their own, and what pages say there instead of offering ‘What if?’. */
export const WITHOUT_MESSAGES: ReadonlyMap<string, string> = new Map([
  [
    'pick-your-model',
    'This lab has no ‘What if …?’, because your nodes sent each other no messages: each of them ran simulations.',
  ],
  [
    'one-lock-for-all',
    'This lab has no ‘What if …?’, because it sends no messages of its own: your nodes only used the class’s store.',
  ],
]);
