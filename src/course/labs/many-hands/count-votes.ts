import * as v from 'valibot';
import type { Cancel } from '../../../node/runtime/host.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({
  ready: [{}, {}],
  count: [{ box: v.number() }, { votes: v.number() }],
  done: [{}],
  help: [{}],
});

const reports = {
  /** How many boxes this node has counted. The office reports how many all of them have. */
  boxes: v.number(),
  /** Reported by the office. */
  votes: v.number(),
  seconds: v.number(),
  /** The box that this node is counting. Null if there's none left for it. */
  box: v.nullable(v.number()),
};

export type LabTypes = {
  settings: { gives: 'equal shares' | 'one at a time' | 'the last ones twice' };
  secret: { isSlow: boolean };
  choices: { help: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How many boxes there are for each node that counts, and how many votes are in a box. */
export const BOXES = 3;
export const VOTES = 10;

const COUNT_MS = 1_000;
/** How long the slow node needs for a box. */
export const SLOWLY_MS = 10_000;

/** How long an idle node waits before its student may help: long enough to feel what waiting for somebody is like. */
const WAITS_MS = 17_000;

/**
 * MapReduce (Dean and Ghemawat, 2004): nodes map each box to its votes, and the office reduces these to a sum. 'The
 * last ones twice' is what the paper calls backup tasks. Left out: nobody replaces the office if it crashes.
 */
export const countVotes: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  create: (host) => (host.self === host.group[0] ? office(host) : counter(host)),
};

function office(host: LabHost<LabTypes>): Player<LabTypes> {
  const { others, settings } = host;
  /** Boxes that have not been given out yet. */
  const left = new Set(Array.from({ length: BOXES * others.length }, (_, box) => box));
  /** Boxes that somebody is counting. The first has been out longest. */
  const out = new Set<number>();
  const counted = new Set<number>();
  const idle = new Set<NodeId>();
  const gone = new Set<NodeId>();
  let [votes, beganAt] = [0, 0];

  /** With equal shares, each box is for one node, unless that has left. */
  const isFor = (id: NodeId, box: number) => {
    const owner = others[box % others.length]!;
    return settings.gives !== 'equal shares' || owner === id || gone.has(owner);
  };

  /** Lets a node count a box. If it `helps`, that can be one that somebody else is counting. */
  const give = (id: NodeId, helps = settings.gives === 'the last ones twice'): void => {
    const next = [...left].find((box) => isFor(id, box));
    const box = next ?? (helps ? [...out][0] : undefined);
    if (box === undefined) {
      idle.add(id);
      return host.send(id, 'done', {});
    }
    left.delete(box);
    out.add(box);
    host.callWithRetry([id], 'count', { box }, (answers) => {
      const answer = answers.get(id);
      if (!answer) return takeBack(id, box);
      add(box, answer.votes);
      give(id, helps);
    });
  };

  const add = (box: number, more: number): void => {
    if (counted.has(box)) return;
    counted.add(box);
    out.delete(box);
    votes += more;
    const seconds = Math.floor((host.monotonic() - beganAt) / 1_000);
    host.report({ boxes: counted.size, votes, seconds });
  };

  /** A node has left, so the others count its boxes. */
  const takeBack = (id: NodeId, box: number): void => {
    gone.add(id);
    out.delete(box);
    if (!counted.has(box)) left.add(box);
    const waiting = [...idle];
    idle.clear();
    for (const one of waiting) give(one);
  };

  return {
    start() {
      host.callWithRetry(others, 'ready', {}, () => {
        beganAt = host.monotonic();
        for (const id of others) give(id);
      });
    },
    help(id) {
      idle.delete(id);
      give(id, true);
    },
  };
}

function counter(host: LabHost<LabTypes>): Player<LabTypes> {
  let boxes = 0;
  let stopWaiting: Cancel = () => {};
  return {
    ready: (_from, _body, answer) => answer({}),
    count(_from, { box }, answer) {
      stopWaiting();
      host.report({ box });
      host.after(host.secret.isSlow ? SLOWLY_MS : COUNT_MS, () => {
        host.report({ boxes: ++boxes });
        answer({ votes: VOTES });
      });
    },
    done(office) {
      stopWaiting();
      host.report({ box: null });
      const help = () => host.send(office, 'help', {});
      stopWaiting = host.after(WAITS_MS, () => {
        stopWaiting = host.choose('help', [true], help);
      });
    },
  };
}
