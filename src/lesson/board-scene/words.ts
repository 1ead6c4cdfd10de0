import type { DisputeOutcome, JudgedThing, ListOutcome, SceneCrdt } from '../../room/board-scene.ts';
import type { Phrase } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ANSWERS, type GuessAct } from './edits.ts';
import { counted, listed } from '../lab-kit/wording.ts';

/** What projector and phones say about an outcome. Every sentence is made from it, so none can be false. */

export interface Naming {
  nameOf(id: NodeId): string;
  /** A student's words, unless the teacher has hidden them. */
  textOf(words: Phrase): string;
}

export interface Telling {
  readonly headline: string;
  readonly why: string;
}

export const ENGINE_NAMES: { readonly [Name in SceneCrdt | 'lww']: string } = {
  lww: 'Last write wins',
  crdt: 'Our own CRDT',
  yjs: 'Yjs',
  automerge: 'Automerge',
  loro: 'Loro',
};

/** How each decides about the disputed thing, and about the captain. */
export const RULES: { readonly [Name in SceneCrdt | 'lww']: { readonly thing: string; readonly captain: string } } = {
  lww: { thing: 'the later tap wins', captain: 'the later tap wins' },
  crdt: { thing: 'adding always wins', captain: 'all stay until you choose' },
  yjs: { thing: 'adding always wins', captain: 'the phone with the higher id wins' },
  automerge: { thing: 'adding always wins', captain: 'all stay, marked as a conflict' },
  loro: { thing: 'the edit with the higher count wins', captain: 'the edit with the higher count wins' },
};

/** True times come from different phones' notes, so smaller differences mean nothing. */
const CLEARLY_EARLIER_MS: Milliseconds = 1_000;

export const quoted = (words: Phrase, naming: Naming): string => `‘${naming.textOf(words)}’`;

export function questionOf(act: GuessAct, disputed: string): Telling {
  return act === 'split'
    ? {
        headline: 'The sides are about to meet again. What will be left?',
        why: 'Your phones merge their lists by a common rule, ‘last write wins’.',
      }
    : {
        headline: `One side removes ${disputed}, and the other adds it again. What does a CRDT do when they meet?`,
        why: 'Neither side knows what the other has done.',
      };
}

export function tellLastWriteWins({ things }: ListOutcome, naming: Naming): Telling {
  const winner = things.at(-1);
  if (winner === undefined)
    return {
      headline: 'Nobody wrote while you were split.',
      why: 'So there was nothing to merge, and nothing to lose.',
    };
  const lost = things.filter(({ fate }) => fate === 'lost');
  const name = naming.nameOf(winner.by);
  if (lost.length === 0)
    return {
      headline: 'Last write wins lost nothing when you met.',
      why: things.every(({ place }) => place === winner.place)
        ? 'Only one side had written, so there was no other list to throw away.'
        : `${name} saved last, and that list already had the other side’s things.`,
    };

  const { place } = lost[0]!;
  const ofPlace = things.filter((thing) => thing.place === place);
  const isWholeSide =
    (place === 'blue' || place === 'pink') &&
    lost.every((thing) => thing.place === place) &&
    ofPlace.every(({ fate }) => fate !== 'kept');
  const { length } = isWholeSide ? ofPlace : things.filter(({ fate }) => fate !== 'kept');
  const gone = `${isWholeSide ? `The ${place} side’s ` : ''}${counted(length, 'thing')} ${length === 1 ? 'is' : 'are'} gone.`;
  const reallyLast = lost.reduce((a, b) => (b.at > a.at ? b : a));
  if (!wonByClock(winner, reallyLast))
    return {
      headline: `Last write wins kept one list. ${gone}`,
      why: `The network is back. By this rule, every write saves the whole list, and ${name} saved last. So that list replaced the other on every phone.`,
    };
  const first = winner.place === 'blue' || winner.place === 'pink' ? `The ${winner.place} side` : name;
  return {
    headline: `${first} wrote first, and still won. ${gone}`,
    why: `${name} saved ${span(reallyLast.at - winner.at)} before ${naming.nameOf(reallyLast.by)}, but ${name}’s clock was ${span(skewOf(winner) - skewOf(reallyLast))} ahead. The rule ‘last write wins’ believes the clock.`,
  };
}

export const tellOverwritten = (things: string, count: number): string =>
  `Not because of the split: ${things} had already been overwritten by ${count === 1 ? 'another write' : 'other writes'} on the same side.`;

export function tellCrdt({ things, crdts }: ListOutcome): Telling & { readonly scores: readonly [string, string] } {
  const all = things.length;
  const kept = crdts[0]?.kept ?? 0;
  const score = (count: number) => `${count} of ${all}`;
  const others = crdts.slice(1).map(({ engine, kept: count }) => ({ name: ENGINE_NAMES[engine], count }));
  const libraries = others.every(({ count }) => count === kept)
    ? listed(others.map(({ name }) => name))
    : listed(others.map(({ name, count }) => `${name} (${count})`));
  const everything = all === 1 ? 'the one thing' : `all ${all} things`;
  return {
    headline: all === 0 ? 'A CRDT had nothing to merge.' : `A CRDT kept ${kept === all ? everything : score(kept)}.`,
    why: 'In a CRDT (a conflict-free replicated data type), each write only says ‘add this’. So the two sides’ edits can be put together in any order.',
    scores: [
      `Last write wins kept ${score(things.filter(({ fate }) => fate === 'kept').length)}`,
      `${others.length > 0 ? `Our CRDT and the libraries ${libraries}` : 'Our CRDT'} kept ${score(kept)}`,
    ],
  };
}

export function tellDispute({ removers, adders, captains, decisions }: DisputeOutcome, disputed: string): Telling {
  const crdts = decisions.filter(({ engine }) => engine !== 'lww');
  const keeping = crdts.filter(({ hasThing }) => hasThing).length;
  const sentences: string[] = [];
  if (removers.length > 0 && adders.length > 0) {
    if (keeping === crdts.length) sentences.push(`In every CRDT, adding ${disputed} beat removing it.`);
    else sentences.push(keeping === 0 ? `Every CRDT removed ${disputed}.` : `The CRDTs disagree about ${disputed}.`);
  }
  const dropping = crdts.filter((decision) => decision.captains.length < captains.length);
  if (dropping.length > 0)
    sentences.push(
      `${dropping.length === crdts.length ? 'All' : listed(dropping.map(({ engine }) => ENGINE_NAMES[engine]))} threw a captain away.`,
    );
  return sentences.length === 0
    ? { headline: 'The sides didn’t contradict each other.', why: 'So there was nothing to decide.' }
    : {
        headline: sentences.join(' '),
        why: 'A CRDT can’t do what both sides want. It follows a fixed rule, so that all phones end up the same.',
      };
}

/** Null if nobody has answered. */
export function tellGuesses(act: GuessAct, guesses: readonly number[]): string | null {
  const all = guesses.reduce((sum, count) => sum + count, 0);
  if (all === 0) return null;
  const most = Math.max(...guesses);
  return `${most} of ${all} had expected: ‘${ANSWERS[act][guesses.indexOf(most)]}’.`;
}

/** What last write wins did to one student's thing. */
export function tellOwnThing(thing: JudgedThing, { things }: ListOutcome, naming: Naming): Telling {
  const winner = things.at(-1)!;
  const yours = `Your ${quoted(thing, naming)}`;
  const name = winner.by === thing.by ? 'You' : naming.nameOf(winner.by);
  const list = winner.place === 'blue' || winner.place === 'pink' ? `the ${winner.place} list` : 'a list';
  switch (thing.fate) {
    case 'kept':
      return {
        headline: `${yours} is still there.`,
        why: `The rule ‘last write wins’ kept ${list} that ${name === 'You' ? 'you' : name} saved last, and yours was on it.`,
      };
    case 'overwritten':
      return {
        headline: `${yours} is gone.`,
        why: 'The rule ‘last write wins’ had already dropped it on your own side: somebody saved the list without it, at the same moment or with a later clock.',
      };
    case 'lost':
      return {
        headline: `${yours} is gone.`,
        why: wonByClock(winner, thing)
          ? `${name} saved ${list} ${span(thing.at - winner.at)} before you wrote, but with a clock that showed a later time. The rule ‘last write wins’ kept only that list.`
          : `${name} saved ${list} ${span(winner.wall - thing.wall)} later, and it lacked yours because you had been cut off from each other. The rule ‘last write wins’ kept only that list.`,
      };
  }
}

const skewOf = ({ wall, at }: JudgedThing) => wall - at;

const wonByClock = (winner: JudgedThing, loser: JudgedThing) => winner.at < loser.at - CLEARLY_EARLIER_MS;

function span(ms: Milliseconds): string {
  const seconds = Math.round(ms / 1_000);
  if (seconds < 1) return 'a moment';
  return seconds < 120 ? counted(seconds, 'second') : counted(Math.round(seconds / 60), 'minute');
}
