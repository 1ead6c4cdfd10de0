import * as v from 'valibot';
import { areConcurrent, knows, type Edit } from '../../../protocols/merge/edit.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  boardMessages as messages,
  boardReports,
  playOnBoard,
  RoundFields,
} from '../../../lesson/lab-kit/board-round.ts';
import {
  anyOf,
  sumOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import type { WithBoard } from '../../../lesson/lab-kit/services.ts';
import { Losses } from './losses.ts';

const loss = v.object({ letters: v.number(), bytes: v.number() });

/** A node, and how many letters it had typed by then. */
const moment = v.object({ node: v.string(), typed: v.number() });

const reports = {
  ...boardReports,
  /** The text's key on the board. */
  key: v.string(),
  secondsLeft: v.number(),
  /** The letters that it has typed, and how many of them are lost: with one value for the text, and in our CRDT. */
  ownTyped: v.number(),
  ownLost: v.number(),
  ownLostInCrdt: v.number(),
  /** The first of its edits that is lost with one value for the text, and an edit that was made without having seen it. */
  firstLoss: v.nullable(v.object({ words: v.string(), own: moment, rival: moment })),
  /** Only the first node counts for everybody. */
  typed: v.number(),
  losses: v.object({ text: loss, paragraph: loss, letter: loss }),
};

export type LabTypes = {
  settings: { delayS: number; writeS: number };
  choices: { words: string };
  persisted: { opening: string; secondsLeft: number };
  services: WithBoard;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How often a node updates its countdown and its losses, in seconds. */
const TICK_S = 5;

/** The first words of each paragraph. Two nodes that are next to each other in the group share a paragraph. */
const BEGINNINGS = [
  'At dawn,',
  'In town,',
  'At noon,',
  'At sea,',
  'Later,',
  'Upstairs,',
  'At dusk,',
  'Outside,',
  'That night,',
  'Far away,',
  'Next day,',
  'At last,',
];
const paragraphOf = (place: number) => Math.floor(place / 2) % BEGINNINGS.length;
export const beginningOf = (place: number) => BEGINNINGS[paragraphOf(place)]!;

/** For simulated students, and for people who would rather tap than type. */
const WHO = ['a fox', 'the king', 'an owl', 'a robot', 'the cook', 'a ghost', 'my aunt', 'a whale'];
const DID = ['sneezed', 'sang', 'ran off', 'woke up', 'fell over', 'danced', 'hid', 'waved'];

/** The longest pause before the next words are offered. The shortest is half as long. */
const PAUSE_MS: Milliseconds = 16_000;

/** So many edits are replayed in one step, so that a phone stays responsive. */
const MAX_REPLAYED = 50;

/** A story quotes this many letters of an edit. */
const MAX_QUOTED = 24;

const lettersOf = (edits: readonly Edit[]) =>
  sumOf(edits.map(({ action }) => (action.do === 'type' ? action.text.length : 0)));

const wordsOf = ({ action }: Edit) =>
  action.do === 'type' ? (action.text.slice(0, MAX_QUOTED).match(/[\p{L}\p{N}’']+/gu) ?? []).join(' ') : '';

/** Students type in the board's text themselves. This protocol keeps the time, and counts. */
export const typing: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { board, self, group, persisted } = host;
  const fields = new RoundFields(host);
  const isDone = () => persisted.secondsLeft === 0;

  /** This node's edits of the story that are gone in this engine, although nobody erased them. */
  const ownLostIn = (engine: 'lww' | 'crdt'): Edit[] => {
    const { entries } = board.ledger().get(engine)!;
    const lost = entries.filter(({ fate }) => fate === 'lost').map(({ edit }) => edit);
    return lost.filter(({ author, action }) => author.node === self && action.key === fields.keyOf('story'));
  };

  const momentOf = (edit: Edit) => {
    const { node } = edit.author;
    return {
      node,
      typed: lettersOf(fields.edits.filter((each) => each.author.node === node && knows(edit.seen, each))),
    };
  };

  const firstOf = (lost: readonly Edit[]) => {
    const own = lost.find((edit) => wordsOf(edit) !== '');
    const rival = own && fields.edits.findLast((other) => areConcurrent(own, other));
    return rival ? { words: wordsOf(own), own: momentOf(own), rival: momentOf(rival) } : null;
  };

  /** Ledgers take a while, so they're only made at each tick, and when the time is up. */
  const countLost = (): void => {
    const lost = ownLostIn('lww');
    host.report({ ownLost: lettersOf(lost), firstLoss: firstOf(lost) });
    host.report({ ownLostInCrdt: lettersOf(ownLostIn('crdt')) });
  };

  const losses = self === group[0] ? new Losses() : null;
  let cancelCount = () => {};
  const count = (): void => {
    cancelCount();
    if (losses) {
      const all = fields.allEdits;
      for (const edit of all.slice(losses.edits, losses.edits + MAX_REPLAYED)) losses.add(edit);
      if (losses.edits < all.length) return void (cancelCount = host.after(0, count));
      host.report({ typed: lettersOf(fields.edits), losses: losses.read() });
    }
    if (isDone()) countLost();
    host.report({ ownTyped: lettersOf(fields.ownEdits) });
    host.report({ isDone: isDone(), has: fields.mark });
  };

  let cancelOffer = () => {};
  const offerWords = (): void => {
    const random = () => host.random();
    cancelOffer = host.choose('words', [`${anyOf(WHO, random)} ${anyOf(DID, random)}`], (words) => {
      const paragraphs = (fields.read('crdt', 'text', 'story') ?? '').split('\n');
      const position = paragraphs.slice(0, paragraphOf(group.indexOf(self)) + 1).join('\n').length;
      fields.edit({ do: 'type', key: 'story', position, text: ` ${words},` });
      cancelOffer = host.after((PAUSE_MS * (1 + random())) / 2, offerWords);
    });
  };

  const tick = (secondsLeft: number): void => {
    host.persist({ secondsLeft });
    host.report({ secondsLeft, key: fields.keyOf('story') });
    if (secondsLeft === 0) {
      cancelOffer();
      return count();
    }
    countLost();
    host.after(1_000 * TICK_S, () => tick(secondsLeft - TICK_S));
  };

  const text = BEGINNINGS.slice(0, Math.ceil(group.length / 2)).join('\n');
  return playOnBoard(host, {
    open: () => fields.open({ do: 'type', key: 'story', position: 0, text }),
    begun: () => host.report({ hasBegun: true }),
    write() {
      if (!isDone()) offerWords();
      tick(persisted.secondsLeft ?? host.settings.writeS);
    },
    count: fields.ifChanged(count),
  });
}
