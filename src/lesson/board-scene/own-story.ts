import type { Edit } from '../../protocols/merge/edit.ts';
import type { BoardScene, DisputeOutcome, JudgedThing, ListOutcome } from '../../room/board-scene.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { ANSWERS, type GuessAct, guessesOf, thingEdits, wordsOf } from './edits.ts';
import { stepOf } from './steps.ts';
import { ENGINE_NAMES, type Naming, quoted, type Telling, tellOwnThing } from './words.ts';
import { listed } from '../lab-kit/wording.ts';

/**
 * What a result means for one student, which their phone tells before the class's. A part may lack its headline or its
 * reason.
 *
 * @param edits those that the student's node has
 */
export function ownStoryOf(scene: BoardScene, self: NodeId, edits: readonly Edit[], naming: Naming): Telling[] {
  const { name, act } = stepOf(scene);
  if (act === 'together') return [];
  if (act === 'dispute') {
    const thing = quoted(scene.disputed!, naming);
    return [...ownDispute(scene.outcomes.dispute!, self, thing), ...ownGuess(edits, act, self)];
  }
  const outcome = scene.outcomes[act]!;
  const judged = outcome.things.filter(({ by }) => by === self);
  const late = thingEdits(edits, act)
    .filter(({ author }) => author.node === self)
    .map(wordsOf)
    .filter(({ text }) => !judged.some((thing) => thing.text === text));
  return [
    ...judged.map((thing) => tellOwnThing(thing, outcome, naming)),
    ...(name === 'last write wins' ? ownGuess(edits, 'split', self) : ownCrdt(outcome, judged)),
    ...late.map((words) => ({ headline: '', why: `Your ${quoted(words, naming)} came too late to be counted.` })),
  ];
}

function ownCrdt({ things, crdts }: ListOutcome, own: readonly JudgedThing[]): Telling[] {
  if (own.length === 0 || crdts[0]?.kept !== things.length) return [];
  return [
    {
      headline: `The CRDT kept ${own.length === 1 ? 'it' : 'them'}${own.every(({ fate }) => fate === 'kept') ? ', too' : ''}.`,
      why: 'Your phone also merges the same writes in this other way, which throws no list away.',
    },
  ];
}

function ownDispute({ removers, adders, captains, decisions }: DisputeOutcome, self: NodeId, thing: string): Telling[] {
  const told = (headline: string, isSo: (decision: (typeof decisions)[number]) => boolean, so: string, not: string) => {
    const sentence = (start: string, wanted: boolean) => {
      const engines = decisions.filter((each) => isSo(each) === wanted).map(({ engine }) => ENGINE_NAMES[engine]);
      return engines.length === 0 ? [] : `${start} in: ${listed(engines)}.`;
    };
    return { headline, why: [sentence(so, true), sentence(not, false)].flat().join(' ') };
  };
  const story: Telling[] = [];
  if (removers.includes(self))
    story.push(told(`You removed ${thing}.`, ({ hasThing }) => !hasThing, 'It’s gone', 'It’s back'));
  if (adders.includes(self))
    story.push(told(`You added ${thing} again.`, ({ hasThing }) => hasThing, 'It stays', 'It’s gone'));
  if (captains.includes(self))
    story.push(
      told('You wanted to be captain.', (each) => each.captains.includes(self), 'Your name stays', 'It’s gone'),
    );
  return story;
}

function ownGuess(edits: readonly Edit[], act: GuessAct, self: NodeId): Telling[] {
  const guess = guessesOf(edits, act).get(self);
  return guess === undefined ? [] : [{ headline: '', why: `You had expected: ‘${ANSWERS[act][guess]}’.` }];
}
