declare module 'netsplit' {
  /**
   * Four pure functions on plain JSON. Every node has a state of its own. Now and then it sends its whole state to
   * another node. Such a message may be lost, come late, or come twice.
   */
  export interface Crdt<State, Action, Value> {
    /** The state with which every node begins. */
    start(): State;
    /**
     * The state after an edit on this node.
     *
     * @param me this node's name, which no other has
     */
    edit(state: State, action: Action, me: string): State;
    /** The state after another node's state has arrived. */
    merge(mine: State, theirs: State): State;
    /** What the node shows. */
    value(state: State): Value;
  }

  /** `by` is any whole number. */
  export type CounterAction = { readonly by: number };
  /** A node only removes items that it shows. */
  export type SetAction = { readonly do: 'add' | 'remove'; readonly item: string };
  export type RegisterAction = { readonly value: string };
  /** `at` is a position in the text that this node shows, from 0. */
  export type TextAction =
    | { readonly do: 'type'; readonly at: number; readonly letter: string }
    | { readonly do: 'erase'; readonly at: number };

  // Name the type of your state, as in Counter<MyState>, and your editor checks it.
  export type Counter<State = any> = Crdt<State, CounterAction, number>;
  export type StringSet<State = any> = Crdt<State, SetAction, readonly string[]>;
  export type Register<State = any> = Crdt<State, RegisterAction, string>;
  export type Text<State = any> = Crdt<State, TextAction, string>;
}

/** A deep copy, which you may change. */
declare function structuredClone<Value>(value: Value): Value;
