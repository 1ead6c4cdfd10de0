import type { DisputeOutcome, JudgedThing, ListOutcome, SceneCrdt } from '../../room/board-scene.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { GUESS_ANSWERS, type GuessAct } from './edits.ts';
import { counted, listed } from '../lab-kit/wording.ts';

/**
 * The sentences of the board's scene, a guided exercise in which a blue and a pink side add short texts (‘things’) to a
 * list while they're split, and are then merged. Each sentence is made from the outcome of the real merge. A thing's
 * `wallClockMs` is its author's timestamp, `at` is when it was really written, `place` is its author's side (unless
 * they had none), and `fate` is what last write wins did to it.
 */

export interface Naming {
  nameOf(id: NodeId): string;
  /** A student's words, unless the teacher has hidden them. */
  textOf(phrase: AuthoredText): string;
}

export interface Caption {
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

/** How each engine resolves a concurrent removal and addition of a `thing`, and two writes of a `captain`'s name. */
export const CONFLICT_RULES: {
  readonly [Name in SceneCrdt | 'lww']: { readonly thing: string; readonly captain: string };
} = {
  lww: { thing: 'the later tap wins', captain: 'the later tap wins' },
  crdt: { thing: 'adding always wins', captain: 'all stay until you choose' },
  yjs: { thing: 'adding always wins', captain: 'the phone with the higher id wins' },
  automerge: { thing: 'adding always wins', captain: 'all stay, marked as a conflict' },
  loro: { thing: 'the edit with the higher count wins', captain: 'the edit with the higher count wins' },
};

/** The real times of edits on different phones are only estimates, so smaller differences than this mean nothing. */
const CLEARLY_EARLIER_MS: Milliseconds = 1_000;

/** With the scene's buttons, the thing with the latest timestamp is always kept. */
export const isTamperedWith = (things: readonly JudgedThing[]): boolean => (things.at(-1)?.fate ?? 'kept') !== 'kept';

export const quoted = (phrase: AuthoredText, naming: Naming): string => `‘${naming.textOf(phrase)}’`;

/** The question that the class predicts: before the plain split is healed, or before the conflicting edits are. */
export function questionOf(act: GuessAct, disputed: string): Caption {
  return act === 'split'
    ? {
        headline: 'The sides are about to meet again. What will be left?',
        why: 'Each write saves the whole list, and the last write wins.',
      }
    : {
        headline: `One side removes ${disputed}, and the other adds it again. What does a CRDT do when they meet?`,
        why: 'Neither side knows what the other has done.',
      };
}

export function explainLastWriteWins({ things }: ListOutcome, naming: Naming): Caption {
  // The things are sorted by their timestamps, so the last one is the write that won.
  const winner = things.at(-1);
  if (winner === undefined)
    return {
      headline: 'Nobody wrote while you were split.',
      why: 'So there was nothing to merge, and nothing to lose.',
    };
  if (isTamperedWith(things))
    return {
      headline: `Last write wins kept ${things.filter(({ fate }) => fate === 'kept').length} of ${counted(things.length, 'thing')}.`,
      why: 'Somebody tampered with a list from their browser’s console, so the split alone doesn’t explain this result.',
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
  const thingsOfLosingSide = things.filter((thing) => thing.place === place);
  const isWholeSide =
    (place === 'blue' || place === 'pink') &&
    lost.every((thing) => thing.place === place) &&
    thingsOfLosingSide.every(({ fate }) => fate !== 'kept');
  const { length } = isWholeSide ? thingsOfLosingSide : things.filter(({ fate }) => fate !== 'kept');
  const lossSentence = `${isWholeSide ? `The ${place} side’s ` : ''}${counted(length, 'thing')} ${length === 1 ? 'is' : 'are'} gone.`;
  const reallyLast = lost.reduce((a, b) => (b.at > a.at ? b : a));
  if (!wonByClock(winner, reallyLast))
    return {
      headline: `Last write wins kept one list. ${lossSentence}`,
      why: `The network is back. The whole list was one value, and ${name} saved last. So that list replaced the other on every phone.`,
    };
  const winnerLabel = winner.place === 'blue' || winner.place === 'pink' ? `The ${winner.place} side` : name;
  return {
    headline: `${winnerLabel} wrote first, and still won. ${lossSentence}`,
    why: `${name} saved ${durationText(reallyLast.at - winner.at)} before ${naming.nameOf(reallyLast.by)}, but ${name}’s clock was ${durationText(skewOf(winner) - skewOf(reallyLast))} ahead. The rule ‘last write wins’ believes the clock.`,
  };
}

export const explainOverwritten = (thingsText: string, count: number): string =>
  `Not because of the split: ${thingsText} had already been overwritten by ${count === 1 ? 'another write' : 'other writes'} on the same side.`;

export function explainCrdt({ things, crdts }: ListOutcome): Caption & { readonly scores: readonly [string, string] } {
  const total = things.length;
  // The first CRDT is our own, and the others are libraries.
  const kept = crdts[0]?.kept ?? 0;
  const score = (count: number) => `${count} of ${total}`;
  const libraryScores = crdts.slice(1).map(({ engine, kept: count }) => ({ name: ENGINE_NAMES[engine], count }));
  const libraryNames = libraryScores.every(({ count }) => count === kept)
    ? listed(libraryScores.map(({ name }) => name))
    : listed(libraryScores.map(({ name, count }) => `${name} (${count})`));
  const everything = total === 1 ? 'the one thing' : `all ${total} things`;
  return {
    headline:
      total === 0 ? 'A CRDT had nothing to merge.' : `A CRDT kept ${kept === total ? everything : score(kept)}.`,
    why: 'This one merges thing by thing. A CRDT (a conflict-free replicated data type) only promises that copies with the same edits are the same. Last write wins is one, too.',
    scores: [
      `Last write wins kept ${score(things.filter(({ fate }) => fate === 'kept').length)}`,
      `${libraryScores.length > 0 ? `Our CRDT and the libraries ${libraryNames}` : 'Our CRDT'} kept ${score(kept)}`,
    ],
  };
}

export function explainDispute({ removers, adders, captains, decisions }: DisputeOutcome, disputed: string): Caption {
  const crdts = decisions.filter(({ engine }) => engine !== 'lww');
  const keepingCount = crdts.filter(({ hasThing }) => hasThing).length;
  const sentences: string[] = [];
  if (removers.length > 0 && adders.length > 0) {
    if (keepingCount === crdts.length) sentences.push(`In every CRDT, adding ${disputed} beat removing it.`);
    else
      sentences.push(keepingCount === 0 ? `Every CRDT removed ${disputed}.` : `The CRDTs disagree about ${disputed}.`);
  }
  const droppingCrdts = crdts.filter((decision) => decision.captains.length < captains.length);
  if (droppingCrdts.length > 0)
    sentences.push(
      `${droppingCrdts.length === crdts.length ? 'All' : listed(droppingCrdts.map(({ engine }) => ENGINE_NAMES[engine]))} threw a captain away.`,
    );
  return sentences.length === 0
    ? { headline: 'The sides didn’t contradict each other.', why: 'So there was nothing to decide.' }
    : {
        headline: sentences.join(' '),
        why: 'A CRDT can’t do what both sides want. It follows a fixed rule, so that all phones end up the same.',
      };
}

/** The most popular prediction, in a sentence. `guesses` counts the votes for each answer. Null if there are none. */
export function guessesText(act: GuessAct, guesses: readonly number[]): string | null {
  const total = guesses.reduce((sum, count) => sum + count, 0);
  if (total === 0) return null;
  const maxCount = Math.max(...guesses);
  return `${maxCount} of ${total} had expected: ‘${GUESS_ANSWERS[act][guesses.indexOf(maxCount)]}’.`;
}

/** What last write wins did to one student's thing. */
export function explainOwnThing(thing: JudgedThing, { things }: ListOutcome, naming: Naming): Caption {
  const winner = things.at(-1)!;
  const yours = `Your ${quoted(thing, naming)}`;
  const name = winner.by === thing.by ? 'You' : naming.nameOf(winner.by);
  const list = winner.place === 'blue' || winner.place === 'pink' ? `the ${winner.place} list` : 'a list';
  if (isTamperedWith(things))
    return {
      headline: `${yours} is ${thing.fate === 'kept' ? 'still there' : 'gone'}.`,
      why: 'Somebody has tampered with this round.',
    };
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
          ? `${name} saved ${list} ${durationText(thing.at - winner.at)} before you wrote, but with a clock that showed a later time. The rule ‘last write wins’ kept only that list.`
          : `${name} saved ${list} ${durationText(winner.wallClockMs - thing.wallClockMs)} later, and it lacked yours because you had been cut off from each other. The rule ‘last write wins’ kept only that list.`,
      };
  }
}

const skewOf = ({ wallClockMs, at }: JudgedThing) => wallClockMs - at;

const wonByClock = (winner: JudgedThing, loser: JudgedThing) => winner.at < loser.at - CLEARLY_EARLIER_MS;

function durationText(ms: Milliseconds): string {
  const seconds = Math.round(ms / 1_000);
  if (seconds < 1) return 'a moment';
  return seconds < 120 ? counted(seconds, 'second') : counted(Math.round(seconds / 60), 'minute');
}
