import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import { hasMore, isLost, merge, newTo, RULES, textsOf, type Copy, type Write } from './merge.ts';

const seen = v.record(v.string(), v.number());
const write = { line: v.string(), text: v.string(), by: nodeIdSchema, at: v.number(), seen };

const messages = messagesOf({
  choose: [{}, {}],
  begin: [{}, {}],
  compare: [{ seen }],
  lacks: [{ writes: v.array(v.object(write)), seen }],
});

const reports = {
  hasBegun: v.boolean(),
  /** The timestamp of its latest write. */
  stampedAt: v.number(),
  /** Its copy: all who are named as captain, whether this node has paid, and how many euros there are. */
  captain: v.array(v.string()),
  hasPaid: v.boolean(),
  money: v.number(),
  /** How many of its own writes are lost, and how often each node has written, as far as it knows. */
  lost: v.number(),
  knows: v.array(v.number()),
};

export type LabTypes = {
  settings: { merge: keyof typeof RULES };
  secret: { isAhead: boolean };
  choices: { captain: string };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** Each side can choose between different captains. */
const CAPTAINS = [
  ['Zoe', 'Max'],
  ['Lily', 'Tom'],
];

/** How fast one clock is: by more than the time between any two writes. */
export const AHEAD_MS: Milliseconds = 5_000;
const WRITE_WITHIN_MS: Milliseconds = 3_000;

/** Longer than ‘begin’ takes to reach everybody. */
const HEAD_START_MS: Milliseconds = 1_000;

/** By then, the two sides can't hear each other any more. */
const SPLIT_MS: Milliseconds = 2_000;

const COMPARE_EVERY_MS: Milliseconds = 400;
const CHOOSE_WITHIN_MS: Milliseconds = 10_000;

/** Everyone has their own copy, and copies sync in pairs: anti-entropy (Demers, 1987). Left out: a disk. */
export const notebook: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, secret, settings } = host;
  const random = () => host.random();
  const own: Write[] = [];
  let copy: Copy = { writes: [], seen: {} };
  let captain = '';
  let stopAsking = () => {};

  const choose = (names: readonly string[], onChoice: () => void): void => {
    const decide = (name: string): void => {
      captain = name;
      onChoice();
    };
    const otherwise = () => anyOf(names, random);
    stopAsking = host.choose('captain', names, decide, { withinMs: CHOOSE_WITHIN_MS, otherwise });
  };
  const chooseOwn = (onChoice: () => void) => choose(CAPTAINS[sideOf(group.indexOf(self), group.length)]!, onChoice);

  /** Nodes only sync after they've written, so no writer has seen what another one wrote. */
  const begin = (): void => {
    host.report({ hasBegun: true });
    // The fast clock writes first. Otherwise it might win because it really was the last.
    const turnMs = secret.isAhead ? 0 : HEAD_START_MS + (WRITE_WITHIN_MS - HEAD_START_MS) * host.random();
    host.after(SPLIT_MS + turnMs, () => {
      const mine = settings.merge === 'a CRDT' ? ` of ${self}` : '';
      write({ captain, [`paid${mine}`]: self, [`money${mine}`]: '1' });
      compare();
    });
  };

  const write = (lines: { readonly [line: string]: string }): void => {
    const seen = { ...copy.seen, [self]: (copy.seen[self] ?? 0) + 1 };
    const stamp = { by: self, at: host.wallClock() + (secret.isAhead ? AHEAD_MS : 0), seen };
    const writes = Object.entries(lines).map(([line, text]) => ({ line, text, ...stamp }));
    own.push(...writes);
    host.report({ stampedAt: stamp.at });
    take({ writes, seen });
  };

  const take = (theirs: Copy): void => {
    copy = merge(copy, theirs, RULES[settings.merge]);
    const captains = [...new Set(textsOf(copy, 'captain'))].sort();
    const hasPaid = textsOf(copy, 'paid').includes(self);
    const money = textsOf(copy, 'money').reduce((sum, text) => sum + Number(text), 0);
    const lost = own.filter((one) => isLost(one, copy)).length;
    const knows = group.map((id) => copy.seen[id] ?? 0);
    host.report({ captain: captains, hasPaid, money, lost, knows });
    stopAsking();
    // Only one node chooses. If two did, their writes would be concurrent again.
    if (self === group[0] && captains.length > 1) choose(captains, () => write({ captain }));
  };

  const compare = (): void => {
    host.send(anyOf(others, random), 'compare', { seen: copy.seen });
    host.after(COMPARE_EVERY_MS, compare);
  };

  return {
    start() {
      if (self !== group[0]) return;
      let open = 2;
      const goOn = () => void (--open === 0 && host.callWithRetry(others, 'begin', {}, begin));
      host.callWithRetry(others, 'choose', {}, goOn);
      chooseOwn(goOn);
    },
    choose: (_from, _body, answer) => chooseOwn(() => answer({})),
    begin(_from, _body, answer) {
      answer({});
      begin();
    },
    compare(from, { seen }) {
      const lacks = { writes: newTo(seen, copy), seen: copy.seen };
      if (hasMore(copy.seen, seen)) host.send(from, 'lacks', lacks);
    },
    lacks: (_from, theirs) => take(theirs),
  };
}
