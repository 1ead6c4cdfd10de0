/**
 * Before version 0.2.0, reports couldn't hold lists and records, so some protocols packed them into a text. Old
 * recordings and the code that students have saved still do. These functions unpack such a field, by lab and field.
 */

type Unpacker = (text: string) => unknown;

const partsOf = (text: string, separator: string) => (text === '' ? [] : text.split(separator));
const numbers = (separator: string) => (text: string) => partsOf(text, separator).map(Number);
const words = (separator: string) => (text: string) => partsOf(text, separator);

export const UNPACKERS: { readonly [lab: string]: { readonly [field: string]: Unpacker } | undefined } = {
  'answer-or-refuse': {
    heard: (text) =>
      partsOf(text, ', ').map((answer) => {
        const [ware, clerk, price] = answer.split(' ');
        return { ware, clerk: Number(clerk), price: price === 'refused' ? null : Number(price) };
      }),
  },
  'did-it-arrive': {
    sold: numbers(' '),
    first: (text) => partsOf(text, ' ').map((word) => word === 'true'),
  },
  'slow-server': { took: numbers(' ') },
  'the-cloakroom': { at: numbers(' ') },
  'the-lying-leader': {
    list: (text) =>
      partsOf(text, ',').map((order) => {
        const [by, dish = ''] = order.split(' ');
        return { by, dish };
      }),
  },
  'the-shared-board': { shows: words(' ') },
  'the-vanished-write': { captain: words(' or '), knows: numbers(' ') },
  traitors: {
    heard: (text) => {
      const [, attack, stay] = /^attack (\d{1,4}) times, stay (\d{1,4}) times$/.exec(text) ?? [];
      if (attack !== undefined) return [...Array(Number(attack)).fill(true), ...Array(Number(stay)).fill(false)];
      return partsOf(text, ', ').map((word) => (word === '–' ? null : word === 'attack'));
    },
  },
  'two-kings': { ledIn: numbers(', ') },
  'what-came-first': {
    vector: (text) =>
      Object.fromEntries(partsOf(text, ' ').map((entry) => [entry.split(':')[0], Number(entry.split(':')[1])])),
    clocks: numbers(' '),
  },
  'where-is-my-post': { keeps: words(' '), found: numbers('') },
  'who-wants-cake': {
    chat: (text) =>
      partsOf(text, '\n').map((line) => ({ by: parseInt(line), says: line.slice(line.indexOf(' ') + 1) })),
  },
};
