/**
 * The state-based CRDT that a student writes: four pure functions on plain JSON. Nodes send each other their whole
 * state, which may be lost, come late, or come twice. `client/pages/write/crdt/download/netsplit.d.ts` declares the
 * same types for students, so their names are fixed.
 */
export interface Crdt<State = unknown, Action = never, Value = unknown> {
  start(): State;
  /** @param me this node's name, which no other has */
  edit(state: State, action: Action, me: string): State;
  merge(mine: State, theirs: State): State;
  value(state: State): Value;
}

/** `by` is the amount to add, and may be negative. */
export type CounterAction = { readonly by: number };
export type SetAction = { readonly do: 'add' | 'remove'; readonly item: string };
export type RegisterAction = { readonly value: string };
/** `at` is a position in the text that the editing node shows, from 0. */
export type TextAction =
  { readonly do: 'type'; readonly at: number; readonly letter: string } | { readonly do: 'erase'; readonly at: number };

export type CrdtAction = CounterAction | SetAction | RegisterAction | TextAction;

/** A counter shows a number, a set its items, and a register or a text a string. */
export type CrdtValue = number | readonly string[] | string;

/** A submission is one file that exports any of these. */
export const CRDT_TYPES = ['counter', 'set', 'register', 'text'] as const;
export type CrdtType = (typeof CRDT_TYPES)[number];

/** The project's id, and the name of the file that students write. */
export const CRDT_PROJECT = 'build-crdt';
export const CRDT_FILE = 'crdt.ts';
