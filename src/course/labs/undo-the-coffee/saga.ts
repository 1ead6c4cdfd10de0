import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { messagesOf, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({
  do: [{}, { state: v.string() }],
  undo: [{}, { isUndone: v.boolean() }],
  where: [{}, { isHere: v.boolean() }],
});

/** A node that refused has done nothing, so it has nothing to undo. */
const state = v.picklist(['done', 'refused', 'undone']);
type State = v.InferOutput<typeof state>;
type Decision = 'done' | 'refused';

/** `asked`: how many nodes it took to find the order. `undid`: how often this node has undone its step. */
const reports = { state, asked: v.number(), undid: v.number() };

export type LabTypes = {
  settings: {
    conductor: boolean;
    refused: boolean;
    undoing: 'works' | 'comes twice' | 'fails at first';
  };
  choices: { order: Decision; make: Decision; charge: Decision; deliver: Decision; where: true };
  /** `asked` is null while the customer waits for an answer. `hasFailed`: an attempt to undo has already failed. */
  persisted: { state: State; hasFailed: true; asked: number | null };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** One step for each node: take the order, make the coffee, charge the card, deliver. */
const STEPS = ['order', 'make', 'charge', 'deliver'] as const;

const TRY_AGAIN_MS: Milliseconds = 1_000;

/** A saga: if a step fails, the earlier ones are undone in reverse order. That's called compensation. */
export const saga: LabProtocol<LabTypes> = {
  lane: 'stream',
  recovers: true,
  messages,
  reports,
  create: (host) => {
    const { persisted, group: team, settings } = host;
    const place = team.indexOf(host.self);
    /** Nodes that wait for this node to do its step. A node that has restarted asks a second time. */
    const waiting: ((body: { state: State }) => void)[] = [];
    /** How often this node has undone its step. Twice would be wrong. */
    let undid = 0;

    const become = (state: State) => {
      host.persist({ state });
      host.report({ state });
    };
    const undo = () => {
      become('undone');
      host.report({ undid: ++undid });
    };

    /** Tells a node to undo its step, and retries until that works. */
    const letUndo = (at: number, onEnd = () => {}) => {
      const isTwice = settings.undoing === 'comes twice';
      for (const isLast of isTwice ? [false, true] : [true])
        host.callWithRetry([team[at]!], 'undo', {}, (answers) => {
          if (!isLast) return;
          if (answers.get(team[at]!)?.isUndone === false) host.after(TRY_AGAIN_MS, () => letUndo(at, onEnd));
          else onEnd();
        });
    };

    /** Choreography: each node only reacts to its neighbours, and nobody knows the whole order. */
    const react = () => {
      if (persisted.state !== 'done') {
        if (place > 0) letUndo(place - 1);
      } else if (place < team.length - 1) host.callWithRetry([team[place + 1]!], 'do', {}, () => {});
    };

    /** Orchestration: one node tells the others what to do. If one refuses, the earlier steps are undone. */
    const conduct = (at: number) => {
      if (at === team.length) return;
      host.callWithRetry([team[at]!], 'do', {}, (answers) => {
        if (answers.get(team[at]!)?.state === 'done') conduct(at + 1);
        else undoFrom(at - 1);
      });
    };
    const undoFrom = (at: number) => {
      if (at === 0) undo();
      else letUndo(at, () => undoFrom(at - 1));
    };

    const goOn = () => {
      if (!settings.conductor) react();
      else if (place === 0) conduct(1);
    };

    /** Answers 'Where is my order?'. A node in charge knows. Without one, this asks from step to step. */
    const find = (at: number) => {
      if (settings.conductor || at === team.length) return found(at);
      host.callWithRetry([team[at]!], 'where', {}, (answers) => {
        if (answers.get(team[at]!)?.isHere) found(at + 1);
        else find(at + 1);
      });
    };
    const found = (asked: number) => {
      host.persist({ asked });
      host.report({ asked });
    };
    const letAsk = () => {
      host.persist({ asked: null });
      find(1);
    };

    return {
      start() {
        if (place === 0 && persisted.asked === undefined) host.choose('where', [true], letAsk);
        if (persisted.asked === null) find(1);
        if (persisted.state !== undefined) return goOn();
        if (place > 0) return;
        host.choose('order', ['done'], () => {
          become('done');
          goOn();
        });
      },
      do(_from, _body, answer) {
        if (persisted.state !== undefined) return answer({ state: persisted.state });
        waiting.push(answer);
        if (waiting.length > 1) return;
        host.choose(STEPS[place]!, ['done', 'refused'], (state) => {
          become(state);
          for (const each of waiting.splice(0)) each({ state });
          goOn();
        });
      },
      undo(_from, _body, answer) {
        if (persisted.state === 'done' && settings.undoing === 'fails at first' && !persisted.hasFailed) {
          host.persist({ hasFailed: true });
          return answer({ isUndone: false });
        }
        // This may arrive twice, but there's only one coffee to pour away. So it's idempotent.
        if (persisted.state === 'done') {
          undo();
          goOn();
        }
        answer({ isUndone: true });
      },
      where: (_from, _body, answer) => answer({ isHere: waiting.length > 0 }),
    };
  },
};
