import type { Edit } from '../../protocols/merge/edit.ts';
import type { BoardScene, DisputeOutcome, JudgedThing, ListOutcome } from '../../room/board-scene.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { GUESS_ANSWERS, type GuessAct, guessesOf, thingEdits, phraseOf } from './edits.ts';
import { stepOf } from './steps.ts';
import { ENGINE_NAMES, type Naming, quoted, type Caption, explainOwnThing } from './words.ts';
import { listed } from '../lab-kit/wording.ts';

/**
 * What a result of the board's scene means for one student, which their phone shows before the class's result. In that
 * guided exercise, two sides add short texts (‘things’) to a list while they're split, and are then merged. Each split
 * and its merge is an act. The captions say what became of the student's own edits, and what they had predicted. A
 * caption's `headline` or its `why` may be empty. `edits` are all those that the student's node has.
 */
export function ownResultPartsOf(scene: BoardScene, self: NodeId, edits: readonly Edit[], naming: Naming): Caption[] {
  const { name: stepName, act } = stepOf(scene);
  // The first act has no split, and so no result.
  if (act === 'together') return [];
  if (act === 'dispute') {
    const thing = quoted(scene.disputed!, naming);
    return [...disputeCaptions(scene.outcomes.dispute!, self, thing), ...predictionCaptions(edits, act, self)];
  }
  const outcome = scene.outcomes[act]!;
  const ownThings = outcome.things.filter(({ by }) => by === self);
  const lateThings = thingEdits(edits, act)
    .filter(({ author }) => author.node === self)
    .map(phraseOf)
    .filter(({ text }) => !ownThings.some((thing) => thing.text === text));
  return [
    ...ownThings.map((thing) => explainOwnThing(thing, outcome, naming)),
    ...(stepName === 'last write wins' ? predictionCaptions(edits, 'split', self) : crdtCaptions(outcome, ownThings)),
    ...lateThings.map((phrase) => ({
      headline: '',
      why: `Your ${quoted(phrase, naming)} came too late to be counted.`,
    })),
  ];
}

/** Empty unless our own CRDT, the first of `crdts`, has kept every thing. A `fate` is what last write wins did. */
function crdtCaptions({ things, crdts }: ListOutcome, ownThings: readonly JudgedThing[]): Caption[] {
  if (ownThings.length === 0 || crdts[0]?.kept !== things.length) return [];
  return [
    {
      headline: `The CRDT kept ${ownThings.length === 1 ? 'it' : 'them'}${ownThings.every(({ fate }) => fate === 'kept') ? ', too' : ''}.`,
      why: 'Your phone also merges the same writes in this other way, which throws no list away.',
    },
  ];
}

/** In the dispute, one side removes `thing` while the other adds it again, and each side names a captain. */
function disputeCaptions(
  { removers, adders, captains, decisions }: DisputeOutcome,
  self: NodeId,
  thing: string,
): Caption[] {
  const captionOf = (
    headline: string,
    succeeded: (decision: (typeof decisions)[number]) => boolean,
    successText: string,
    failureText: string,
  ) => {
    const listEngines = (start: string, wanted: boolean) => {
      const engines = decisions.filter((each) => succeeded(each) === wanted).map(({ engine }) => ENGINE_NAMES[engine]);
      return engines.length === 0 ? [] : `${start} in: ${listed(engines)}.`;
    };
    return { headline, why: [listEngines(successText, true), listEngines(failureText, false)].flat().join(' ') };
  };
  const parts: Caption[] = [];
  if (removers.includes(self))
    parts.push(captionOf(`You removed ${thing}.`, ({ hasThing }) => !hasThing, 'It’s gone', 'It’s back'));
  if (adders.includes(self))
    parts.push(captionOf(`You added ${thing} again.`, ({ hasThing }) => hasThing, 'It stays', 'It’s gone'));
  if (captains.includes(self))
    parts.push(
      captionOf('You wanted to be captain.', (each) => each.captains.includes(self), 'Your name stays', 'It’s gone'),
    );
  return parts;
}

function predictionCaptions(edits: readonly Edit[], act: GuessAct, self: NodeId): Caption[] {
  const guess = guessesOf(edits, act).get(self);
  return guess === undefined ? [] : [{ headline: '', why: `You had expected: ‘${GUESS_ANSWERS[act][guess]}’.` }];
}
