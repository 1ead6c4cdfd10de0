import type { Counter, Register, StringSet, Text } from 'netsplit';

// These work on one node, and go wrong on two. Mend them.
// You may ignore the types: plain JavaScript works, too.

// Step 1. Here the state is one number, but it can be any JSON.
export const counter: Counter = {
  start() {
    return 0;
  },
  edit(state, action, me) {
    return state + action.by;
  },
  merge(mine, theirs) {
    return mine + theirs;
  },
  value(state) {
    return state;
  },
};

// Step 2.
export const set: StringSet = {
  start() {
    return [];
  },
  edit(state, action, me) {
    const others = state.filter((item: string) => item !== action.item);
    return action.do === 'add' ? [...others, action.item] : others;
  },
  merge(mine, theirs) {
    return [...new Set([...mine, ...theirs])];
  },
  value(state) {
    return state;
  },
};

// Step 3.
export const register: Register = {
  start() {
    return '';
  },
  edit(state, action, me) {
    return action.value;
  },
  merge(mine, theirs) {
    return theirs === '' ? mine : theirs;
  },
  value(state) {
    return state;
  },
};

// Steps 4 and 5.
export const text: Text = {
  start() {
    return '';
  },
  edit(state, action, me) {
    const before = state.slice(0, action.at);
    if (action.do === 'erase') return before + state.slice(action.at + 1);
    return before + action.letter + state.slice(action.at);
  },
  merge(mine, theirs) {
    return theirs.length > mine.length ? theirs : mine;
  },
  value(state) {
    return state;
  },
};
