import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import type { Law } from '#src/workshop/projects/build-crdt/steps.ts';

/** CRDTs as students hand them in: right ones of different designs, and wrong ones. */

const HELPERS = `
const sum = (counts) => Object.values(counts).reduce((a, b) => a + b, 0);
const larger = (a, b) => Object.fromEntries(Object.keys({ ...a, ...b }).map((id) => [id, Math.max(a[id] ?? 0, b[id] ?? 0)]));
const union = (a, b) => [...new Set([...a, ...b])];
const unionById = (a, b) => [...a, ...b.filter((one) => !a.some(({ id }) => id === one.id))];
const byTime = (a, b) => a.time - b.time || (a.by < b.by ? -1 : 1);
`;

const PN_COUNTER = `
export const counter = {
  start: () => ({ up: {}, down: {} }),
  edit(state, { by }, me) {
    const next = structuredClone(state);
    const counts = by > 0 ? next.up : next.down;
    counts[me] = (counts[me] ?? 0) + Math.abs(by);
    return next;
  },
  merge: (a, b) => ({ up: larger(a.up, b.up), down: larger(a.down, b.down) }),
  value: ({ up, down }) => sum(up) - sum(down),
};`;

const VERSIONED_COUNTER = `
export const counter = {
  start: () => ({}),
  edit: (state, { by }, me) => ({ ...state, [me]: { version: (state[me]?.version ?? 0) + 1, total: (state[me]?.total ?? 0) + by } }),
  merge: (a, b) => ({ ...a, ...Object.fromEntries(Object.entries(b).filter(([id, { version }]) => version > (a[id]?.version ?? 0))) }),
  value: (state) => sum(Object.values(state).map(({ total }) => total)),
};`;

const LOG_COUNTER = `
export const counter = {
  start: () => [],
  edit: (log, { by }, me) => [...log, { id: me + log.length, by }],
  merge: unionById,
  value: (log) => sum(log.map(({ by }) => by)),
};`;

/** As the hints describe it. */
const TAGGED_SET = `
export const set = {
  start: () => ({ added: [], removed: [] }),
  edit({ added, removed }, { do: does, item }, me) {
    if (does === 'add') return { added: [...added, { item, id: me + added.length }], removed };
    return { added, removed: union(removed, added.filter((one) => one.item === item).map(({ id }) => id)) };
  },
  merge: (a, b) => ({ added: unionById(a.added, b.added), removed: union(a.removed, b.removed) }),
  value: ({ added, removed }) => union(added.filter(({ id }) => !removed.includes(id)).map(({ item }) => item), []),
};`;

/** It has no tombstones: a dot that the other has seen and no longer has was removed. */
const VECTOR_SET = `
const survivors = (a, b) => a.dots.filter((dot) => b.dots.some(({ id }) => id === dot.id) || dot.count > (b.seen[dot.by] ?? 0));
export const set = {
  start: () => ({ dots: [], seen: {} }),
  edit({ dots, seen }, { do: does, item }, me) {
    const others = dots.filter((dot) => dot.item !== item);
    if (does === 'remove') return { dots: others, seen };
    const count = (seen[me] ?? 0) + 1;
    return { dots: [...others, { id: me + count, by: me, count, item }], seen: { ...seen, [me]: count } };
  },
  merge: (a, b) => ({ dots: unionById(survivors(a, b), survivors(b, a)), seen: larger(a.seen, b.seen) }),
  value: ({ dots }) => union(dots.map(({ item }) => item), []),
};`;

const LAMPORT_REGISTER = `
export const register = {
  start: () => ({ value: '', time: 0, by: '' }),
  edit: ({ time }, { value }, by) => ({ value, time: time + 1, by }),
  merge: (a, b) => (byTime(a, b) < 0 ? b : a),
  value: ({ value }) => value,
};`;

/** It keeps all concurrent writes, and shows the first in the alphabet. */
const SIBLING_REGISTER = `
const isBefore = (a, b) => a.id !== b.id && Object.keys(a.seen).every((id) => a.seen[id] <= (b.seen[id] ?? 0));
export const register = {
  start: () => [],
  edit(writes, { value }, me) {
    const seen = writes.map((write) => write.seen).reduce(larger, {});
    seen[me] = (seen[me] ?? 0) + 1;
    return [{ id: me + seen[me], value, seen }];
  },
  merge: (a, b) => unionById(a, b).filter((write, _, all) => !all.some((other) => isBefore(write, other))),
  value: (writes) => writes.map(({ value }) => value).sort()[0] ?? null,
};`;

/** @param design defines `inOrder(letters)`, and `placeOf(all, before, after, at)` for a new letter */
const textOf = (design: string) => `
${design}
function visible({ letters, erased }) {
  const gone = new Set(erased);
  return inOrder(letters).filter(({ id }) => !gone.has(id));
}
function childrenBy(letters, keyOf) {
  const children = new Map();
  for (const one of letters.toSorted(byTime)) children.set(keyOf(one), [...(children.get(keyOf(one)) ?? []), one]);
  return (key) => children.get(key) ?? [];
}
export const text = {
  start: () => ({ letters: [], erased: [] }),
  edit(state, { do: does, at, letter }, by) {
    const { letters, erased } = state;
    const shown = visible(state);
    if (does === 'erase') return { letters, erased: [...erased, shown[at].id] };
    const time = Math.max(0, ...letters.map(({ time }) => time)) + 1;
    const place = placeOf(letters, shown[at - 1], shown[at], at);
    return { letters: [...letters, { id: by + time, time, by, letter, ...place }], erased };
  },
  merge: (a, b) => ({ letters: unionById(a.letters, b.letters), erased: union(a.erased, b.erased) }),
  value: (state) => visible(state).map(({ letter }) => letter).join(''),
};`;

const RGA = textOf(`
const placeOf = (letters, before) => ({ parent: before?.id ?? '' });
function inOrder(letters) {
  const childrenOf = childrenBy(letters, ({ parent }) => parent);
  const all = [];
  const read = (id) => childrenOf(id).toReversed().forEach((one) => (all.push(one), read(one.id)));
  read('');
  return all;
}`);

const FUGUE = textOf(`
function placeOf(letters, before) {
  const id = before?.id ?? '';
  if (!letters.some(({ parent, side }) => parent === id && side === 'right')) return { parent: id, side: 'right' };
  const all = inOrder(letters);
  return { parent: all[all.indexOf(before) + 1].id, side: 'left' };
}
function inOrder(letters) {
  const childrenOf = childrenBy(letters, ({ parent, side }) => side + parent);
  const all = [];
  function read(one) {
    childrenOf('left' + one.id).forEach(read);
    all.push(one);
    childrenOf('right' + one.id).forEach(read);
  }
  childrenOf('right').forEach(read);
  return all;
}`);

export const fileOf = (...types: readonly string[]) => [HELPERS, ...types].join('\n');

/** By name: the step that each passes, and its file. */
export const RIGHT: { readonly [name: string]: readonly [step: number, code: string] } = {
  'a counter with two tables': [1, fileOf(PN_COUNTER)],
  'a counter with versions': [1, fileOf(VERSIONED_COUNTER)],
  'a counter with a log': [1, fileOf(LOG_COUNTER)],
  'a set with tags': [2, fileOf(TAGGED_SET)],
  'a set with version vectors': [2, fileOf(VECTOR_SET)],
  'a register with a Lamport clock': [3, fileOf(LAMPORT_REGISTER)],
  'a register with siblings': [3, fileOf(SIBLING_REGISTER)],
  'a text as RGA': [4, fileOf(RGA)],
  'a text as Fugue': [4, fileOf(FUGUE)],
  'whole words with Fugue': [5, fileOf(FUGUE)],
};

export const ALL_FIVE_STEPS = fileOf(PN_COUNTER, TAGGED_SET, LAMPORT_REGISTER, FUGUE);
export const FOUR_STEPS = fileOf(VERSIONED_COUNTER, VECTOR_SET, SIBLING_REGISTER, RGA);
export const COUNTER_AND_SET = fileOf(PN_COUNTER, TAGGED_SET);

function changed(code: string, from: string, to: string): string {
  if (code.split(from).length !== 2) throw new Error(`This isn’t in the code exactly once: ${from}`);
  return code.replace(from, () => to);
}

/** A type that is right, except for these functions. */
export function withFunctions(type: CrdtType, functions: string): string {
  const right = { counter: PN_COUNTER, set: TAGGED_SET, register: LAMPORT_REGISTER, text: RGA }[type];
  return `${changed(right, `export const ${type}`, 'const right')}\nexport const ${type} = { ...right, ${functions} };`;
}

const oneNumber = (merge: string) =>
  `export const counter = { start: () => 0, edit: (n, { by }) => n + by, merge: ${merge}, value: (n) => n };`;

const oneTable = (merge: string) => `export const counter = {
  start: () => ({}), edit: (all, { by }, me) => ({ ...all, [me]: (all[me] ?? 0) + by }), merge: ${merge}, value: sum };`;

export interface WrongCrdt {
  readonly step: number;
  /** The length of a shortest run that breaks it. */
  readonly events: number;
  readonly law: Law;
  readonly code: string;
}

const wrong = (step: number, events: number, law: Law, code: string) => ({ step, events, law, code: fileOf(code) });

const [COMMUTATIVE, ASSOCIATIVE, IDEMPOTENT, MEANING] = [
  'merging is commutative',
  'merging is associative',
  'merging is idempotent',
  'edits mean what they said',
] as const;

export const WRONG: { readonly [name: string]: WrongCrdt } = {
  'counter: the larger total': wrong(1, 2, MEANING, oneNumber('Math.max')),
  'counter: adds the totals': wrong(1, 3, IDEMPOTENT, oneNumber('(a, b) => a + b')),
  'counter: one table, also for subtracting': wrong(1, 2, MEANING, oneTable('larger')),
  'counter: their entries overwrite mine': wrong(1, 4, COMMUTATIVE, oneTable('(a, b) => ({ ...a, ...b })')),
  'counter: the entry that is further from 0': wrong(
    1,
    4,
    MEANING,
    oneTable(
      '(a, b) => ({ ...a, ...Object.fromEntries(Object.entries(b).filter(([id, n]) => Math.abs(n) >= Math.abs(a[id] ?? 0))) })',
    ),
  ),
  'counter: only merges the names that it knows': wrong(
    1,
    2,
    COMMUTATIVE,
    oneTable('(a, b) => Object.fromEntries(Object.keys(a).map((id) => [id, Math.max(a[id], b[id] ?? a[id])]))'),
  ),
  'counter: always counts 1': wrong(1, 1, MEANING, changed(PN_COUNTER, 'Math.abs(by)', '1')),
  'counter: a log without names': wrong(1, 3, MEANING, changed(LOG_COUNTER, 'me + log.length', 'log.length')),
  'set: a plain union': wrong(
    2,
    4,
    MEANING,
    `export const set = { start: () => [], merge: union, value: (items) => items,
    edit: (items, { do: does, item }) => (does === 'add' ? union(items, [item]) : items.filter((one) => one !== item)) };`,
  ),
  'set: removed for ever': wrong(2, 3, MEANING, changed(TAGGED_SET, 'me + added.length', 'item')),
  'set: tags without a name': wrong(2, 3, COMMUTATIVE, changed(TAGGED_SET, 'me + added.length', 'added.length')),
  'set: tags without a number': wrong(2, 3, MEANING, changed(TAGGED_SET, 'me + added.length', 'me + item')),
  'set: removes only the first tag': wrong(
    2,
    3,
    MEANING,
    changed(TAGGED_SET, 'one.item === item)', 'one.item === item).slice(0, 1)'),
  ),
  'set: no new tag for an item that is there': wrong(
    2,
    5,
    MEANING,
    changed(
      TAGGED_SET,
      "if (does === 'add')",
      "if (does === 'add' && set.value({ added, removed }).includes(item)) return { added, removed };\n if (does === 'add')",
    ),
  ),
  'set: shows an item for each tag': wrong(
    2,
    2,
    MEANING,
    withFunctions(
      'set',
      'value: ({ added, removed }) => added.filter(({ id }) => !removed.includes(id)).map(({ item }) => item)',
    ),
  ),
  'set: appends when it merges': wrong(
    2,
    3,
    IDEMPOTENT,
    changed(TAGGED_SET, 'unionById(a.added, b.added)', '[...a.added, ...b.added]'),
  ),
  'set: the later edit of an item wins': wrong(
    2,
    4,
    MEANING,
    `export const set = {
    start: () => ({}),
    edit: (all, { do: does, item }, by) => ({ ...all, [item]: { does, by, time: (all[item]?.time ?? 0) + 1 } }),
    merge: (a, b) => ({ ...a, ...Object.fromEntries(Object.entries(b).filter(([item, edit]) => !a[item] || byTime(a[item], edit) < 0)) }),
    value: (all) => Object.keys(all).filter((item) => all[item].does === 'add') };`,
  ),
  'set: forgets to merge its version vector': wrong(
    2,
    4,
    MEANING,
    changed(VECTOR_SET, 'larger(a.seen, b.seen)', 'a.seen'),
  ),
  'register: mine wins a tie': wrong(
    3,
    3,
    COMMUTATIVE,
    withFunctions('register', 'merge: (a, b) => (b.time > a.time ? b : a)'),
  ),
  'register: theirs wins a tie': wrong(
    3,
    3,
    COMMUTATIVE,
    withFunctions('register', 'merge: (a, b) => (b.time >= a.time ? b : a)'),
  ),
  'register: the higher name always wins': wrong(
    3,
    4,
    MEANING,
    withFunctions('register', 'merge: (a, b) => (b.by > a.by || (b.by === a.by && b.time > a.time) ? b : a)'),
  ),
  'register: a version vector, and the name for concurrent writes': wrong(
    3,
    6,
    ASSOCIATIVE,
    `
    const covers = (a, b) => Object.keys(b.seen).every((id) => b.seen[id] <= (a.seen[id] ?? 0));
    const winner = (a, b) => (covers(a, b) !== covers(b, a) ? (covers(a, b) ? a : b) : a.by + a.value > b.by + b.value ? a : b);
    export const register = {
      start: () => ({ value: '', by: '', seen: {} }),
      edit: ({ seen }, { value }, by) => ({ value, by, seen: { ...seen, [by]: (seen[by] ?? 0) + 1 } }),
      merge: (a, b) => ({ ...winner(a, b), seen: larger(a.seen, b.seen) }),
      value: ({ value }) => value };`,
  ),
  'text: by index': wrong(
    4,
    4,
    MEANING,
    textOf(`
    const placeOf = (letters, before, after, at) => ({ at });
    const inOrder = (letters) => letters.toSorted(byTime).reduce((all, one) => all.toSpliced(one.at, 0, one), []);`),
  ),
  'text: no tombstones': wrong(
    4,
    3,
    MEANING,
    changed(
      RGA,
      'inOrder(letters).filter(({ id }) => !gone.has(id))',
      'inOrder(letters.filter(({ id }) => !gone.has(id)))',
    ),
  ),
  'text: fractions that can be equal': wrong(
    4,
    4,
    MEANING,
    textOf(`
    const placeOf = (letters, before, after) => ({ place: ((before?.place ?? 0) + (after?.place ?? 1)) / 2 });
    const inOrder = (letters) => letters.toSorted((a, b) => a.place - b.place || byTime(a, b));`),
  ),
  'text: the oldest sibling first': wrong(4, 2, MEANING, changed(RGA, '.toReversed()', '')),
  'text: siblings in the order of arrival': wrong(
    4,
    3,
    COMMUTATIVE,
    changed(RGA, 'letters.toSorted(byTime)', 'letters'),
  ),
  'text: counts only its own letters': wrong(
    4,
    3,
    MEANING,
    changed(RGA, '...letters.map(({ time })', '...letters.filter((one) => one.by === by).map(({ time })'),
  ),
  'text: erases every equal letter': wrong(
    4,
    3,
    MEANING,
    changed(RGA, 'shown[at].id]', '...shown.filter((one) => one.letter === shown[at].letter).map(({ id }) => id)]'),
  ),
  'text: erasures aren’t merged': wrong(4, 3, COMMUTATIVE, changed(RGA, 'union(a.erased, b.erased)', 'a.erased')),
  'words: RGA mixes those typed backwards': wrong(5, 4, MEANING, RGA),
};

/** It sorts ‘10’ before ‘9’, so no short run breaks it. */
export const TIMES_AS_TEXT = fileOf(
  withFunctions('register', 'merge: (a, b) => (a.time + a.by < b.time + b.by ? b : a)'),
);

const counterWith = (functions: string, before = '') => fileOf(before, withFunctions('counter', functions));

/** Counters that don't keep to the contract. */
export const UNFIT: { readonly [name: string]: string } = {
  throws: counterWith('merge(a, b) { return a.nothing.there; }'),
  'throws null': counterWith('merge() { throw null; }'),
  'never ends': counterWith('merge() { while (true) {} }'),
  'recurses for ever': counterWith('merge: (a, b) => [counter.merge(b, a)]'),
  'changes its state': counterWith(
    'edit(state, action, me) { return Object.assign(state, right.edit(state, action, me)); }',
  ),
  'changes their state': counterWith('merge(a, b) { return Object.assign(b, right.merge(a, b)); }'),
  'counts outside the state': counterWith(
    'edit: (...args) => ({ ...right.edit(...args), id: next++ })',
    'let next = 0;',
  ),
  'keeps its total outside the state': `let total = 0;
    export const counter = { start: () => 0, edit: (_, { by }) => ((total += by), 0), merge: () => 0, value: () => total };`,
  'keeps its states in a table': counterWith(
    `start: () => keep(right.start()), edit: (n, ...rest) => keep(right.edit(take(n), ...rest)),
    merge: (a, b) => keep(right.merge(take(a), take(b))), value: (n) => right.value(take(n))`,
    `const table = new Map(), states = [];
    const keep = (state) => { const json = JSON.stringify(state); if (!table.has(json)) table.set(json, states.push(state) - 1); return table.get(json); };
    const take = (n) => states[n] ?? right.start();`,
  ),
  'reads the clock': counterWith('edit: () => new Date()'),
  'rolls dice': counterWith('edit: () => Math.random()'),
  'returns nothing': counterWith('merge(a, b) { right.merge(a, b); }'),
  'returns a Map': counterWith('start: () => ({ up: new Map(), down: {} })'),
  'returns NaN': counterWith('edit: (state, { by }, me) => ({ ...state, up: { [me]: state.up[me] + by } })'),
  'returns a cycle': counterWith('start() { const state = {}; state.self = state; return state; }'),
  waits: counterWith('async merge(a) { return a; }'),
  'shows a string': counterWith("value: () => '0'"),
  'lacks a function': counterWith('merge: undefined'),
  'lacks the type': fileOf(TAGGED_SET),
};
