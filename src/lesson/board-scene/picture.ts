import { type Edit, editIdOf } from '../../protocols/merge/edit.ts';
import type { BoardScene, Dispute, JudgedThing, ListOutcome, Side, Thing } from '../../room/board-scene.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { GUESS_ANSWERS, disputeOf, guessesOf, type ListAct, thingEdits } from './edits.ts';
import { type Evidence, keptBeforeSplit, thingOf } from './judge.ts';
import { CLOCK_AHEAD_MS, sideOf, stepOf } from './steps.ts';
import { ENGINE_NAMES, isTamperedWith, type Naming, questionOf, quoted, CONFLICT_RULES } from './words.ts';
import { explainCrdt, explainDispute, guessesText, explainLastWriteWins, explainOverwritten } from './words.ts';
import { counted, listed } from '../lab-kit/wording.ts';

/**
 * What the projector shows in each step of the board's scene, as plain data. In that guided exercise, students add
 * short texts (‘things’) to a list, are split into a blue and a pink side, and see what last write wins and the CRDTs
 * keep. `steps.ts` has its steps, in four acts: `together`, `split`, `dispute` (conflicting edits) and `clock` (one
 * side's clocks are wrong). The wall is the split, and an engine is a way of merging. Phones show the results, too.
 */

/** One thing on a list, drawn as a small label. */
export interface Chip extends AuthoredText {
  /** What is drawn. It differs from `text`, which its author wrote, if the teacher has hidden that. */
  readonly displayText: string;
  readonly author: string;
  /** The side whose colour it has. Null for no colour. */
  readonly side: Side | null;
  /** It's drawn as lost or removed. */
  readonly isGone: boolean;
}

export interface ListPicture {
  readonly side: Side | null;
  readonly title: string;
  readonly status: string;
  readonly detail: string | null;
  readonly chips: readonly Chip[];
}

/** How much of what somebody wrote while cut off is left in one engine. */
type Survival = 'kept' | 'lost' | 'partly-lost';

export const survivalOf = (lostCount: number, writtenCount: number): Survival =>
  lostCount === 0 ? 'kept' : lostCount === writtenCount ? 'lost' : 'partly-lost';

/** A student who has written while unplugged: cut off from all others, and not only from the other side. */
export interface AwayRow {
  readonly by: NodeId;
  readonly name: string;
  readonly chips: readonly Chip[];
  readonly outcome: 'unmerged' | 'unjudged' | `lww-${Survival}-crdt-${Survival}`;
  /** The outcome in words, for the engines that this step has revealed. */
  readonly fate: string;
}

/**
 * How one engine resolved the dispute: whether the thing stays that one side removed and the other added again, and who
 * is captain after each side named one. `rule` is the engine's rule in words, if there was a conflict.
 */
export interface DecisionRow {
  readonly engine: string;
  readonly thing: { readonly result: string; readonly rule: string | null };
  /** `dropped` names the captains that this engine has thrown away. */
  readonly captain: { readonly result: string; readonly dropped: string; readonly rule: string | null };
}

export interface ScenePicture {
  readonly headline: string;
  /** The explanation below the headline. */
  readonly why: string | null;
  /** The answers to choose from, in a step that asks for a prediction. */
  readonly answers: readonly string[];
  readonly lists: readonly ListPicture[];
  /** Whether the split is drawn between the lists. */
  readonly hasWall: boolean;
  readonly decisions: { readonly thing: string; readonly rows: readonly DecisionRow[] } | null;
  /** Counts in words, which are drawn large and side by side. */
  readonly scores: readonly string[];
  readonly away: readonly AwayRow[];
  readonly footnotes: readonly string[];
}

/** The class as an observer sees it now. */
export interface LiveClass extends Evidence {
  /** The nodes whose pages run. The class doesn't wait for phones that are asleep. */
  readonly awake: readonly NodeId[];
  /** Whether this edit has reached the nodes that aren't unplugged. */
  hasArrived(edit: Edit): boolean;
  /** Whether this edit may bear on what is said about others. One that only its author has shown may not. */
  isCounted(edit: Edit): boolean;
}

export interface Wording extends Naming {
  /** Formats a time as '10:42:07' or, if `isExact`, as '10:42:07.310'. */
  timeOf(wallClockMs: Milliseconds, isExact: boolean): string;
}

const BLANK_PICTURE = {
  why: null,
  answers: [],
  lists: [],
  hasWall: false,
  decisions: null,
  scores: [],
  away: [],
  footnotes: [],
} satisfies Omit<ScenePicture, 'headline'>;

const SIDES = ['blue', 'pink'] as const;
const SIDE_TITLES = { blue: 'Blue side', pink: 'Pink side' };

/** A sentence lists up to this many things, or names. A longer list ends with a count, such as ‘4 more’. */
const MAX_QUOTED = 3;
const MAX_NAMES = 2;

const MERGING_HEADLINE = 'The wall is down, and the two sides are meeting again…';

export function pictureOf(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const { name, act, isApart } = stepOf(scene);
  const result = resultPictureOf(scene, wording);
  if (result !== null) return result;
  if (act === 'together') return togetherPicture(scene, live, wording);

  if (name === 'predict' || name === 'predict again') {
    const finalGuesses = scene.outcomes[act]?.guesses;
    const guessesByNode = guessesOf(live.edits, act);
    const answerCount = finalGuesses?.reduce((sum, count) => sum + count, 0) ?? guessesByNode.size;
    const status = finalGuesses
      ? `${answerCount} answered.`
      : `${answerCount} of ${unionSize(live.awake, guessesByNode.keys())} have answered.`;
    const question = questionOf(act, scene.disputed ? quoted(scene.disputed, wording) : '');
    return { ...BLANK_PICTURE, ...question, answers: GUESS_ANSWERS[act], scores: [status] };
  }

  const apart = act === 'dispute' ? disputePicture(scene, live, wording) : apartPicture(scene, act, live, wording);
  if (!isApart) return { ...apart, headline: MERGING_HEADLINE, why: null, hasWall: false };
  // The projector is looking back, so it mustn't say that the class is split now.
  const hasMet = scene.wall === null || scene.outcomes[act] !== undefined;
  return hasMet ? { ...apart, headline: 'This is what the sides had while they were split.', why: null } : apart;
}

/** Null unless the step shows a result, and that result has been worked out. */
export function resultPictureOf(scene: BoardScene, wording: Wording): ScenePicture | null {
  const { name, act, isApart } = stepOf(scene);
  if (act === 'together' || isApart) return null;
  if (act === 'dispute') return decisionPicture(scene, wording);
  const outcome = scene.outcomes[act];
  if (outcome === undefined) return null;
  return name === 'crdt' ? crdtPicture(outcome, wording) : lastWritePicture(outcome, wording);
}

export function chipOf(thing: Pick<Thing, 'by' | 'text' | 'place'>, naming: Naming): Chip {
  const { by, text, place } = thing;
  const side = place === 'blue' || place === 'pink' ? place : null;
  return { by, text, displayText: naming.textOf(thing), author: naming.nameOf(by), side, isGone: false };
}

/** Before the first split, engines are only compared if somebody has unplugged, written, and come back. */
function togetherPicture(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const written = thingEdits(live.edits, 'together').map((edit) => ({
    edit,
    thing: thingOf(scene, 'together', edit, live),
    hasArrived: live.hasArrived(edit),
  }));
  const arrived = written.filter(({ thing, hasArrived }) => hasArrived || thing.place !== 'unplugged');
  const hasMerged = arrived.some(({ thing }) => thing.place === 'unplugged');
  const lwwKept = hasMerged ? keptBeforeSplit(live.records, (edit) => live.hasArrived(edit)) : null;
  const mergedIds = written.flatMap(({ edit, hasArrived }) => (hasArrived ? editIdOf(edit) : []));
  const keptCount = mergedIds.filter((id) => lwwKept?.has(id)).length;
  const isLost = (edit: Edit) => lwwKept !== null && !lwwKept.has(editIdOf(edit));
  const away = written.flatMap((each): AwayThing[] => {
    if (each.thing.place !== 'unplugged') return [];
    return [{ ...each.thing, fate: !each.hasArrived ? null : isLost(each.edit) ? 'lost' : 'kept' }];
  });
  const things = arrived.map(({ thing }) => thing);
  const status = writtenStatus(
    live.awake,
    written.map(({ thing }) => thing),
  );
  const chips = things.map((thing) => chipOf(thing, wording));
  return {
    ...BLANK_PICTURE,
    headline: scene.task,
    lists: [{ side: null, title: 'Your list', status, detail: null, chips }],
    away: awayRows(away, wording, lwwKept ? 'both' : 'unjudged'),
    footnotes: lwwKept
      ? [`This is the CRDT’s list. Last write wins only has ${keptCount} of its ${counted(mergedIds.length, 'thing')}.`]
      : [],
  };
}

function apartPicture(scene: BoardScene, act: Exclude<ListAct, 'together'>, live: LiveClass, wording: Wording) {
  const finalThings = scene.outcomes[act]?.things;
  const things: readonly Thing[] =
    finalThings ?? thingEdits(live.edits, act).map((edit) => thingOf(scene, act, edit, live));
  const { name } = stepOf(scene);
  const lists = SIDES.map((side): ListPicture => {
    const theirThings = things.filter(({ place }) => place === side);
    const isOnSide = (id: NodeId) => sideOf(scene, id) === side;
    const writtenText = writtenStatus(
      live.awake.filter(isOnSide),
      things.filter(({ by }) => isOnSide(by)),
    );
    const waits = name === 'blue first' && side === 'pink';
    return {
      side,
      title: SIDE_TITLES[side],
      status: finalThings ? counted(theirThings.length, 'thing') : waits ? 'waits' : writtenText,
      detail: null,
      chips: theirThings.map((thing) => chipOf(thing, wording)),
    };
  });
  const away = things.flatMap((thing) => (thing.place === 'unplugged' ? { ...thing, fate: null } : []));
  const olderThings = thingEdits(live.edits, 'together').map((edit) => thingOf(scene, 'together', edit, live));
  const clockSentence = `The blue side’s clocks are now ${CLOCK_AHEAD_MS / 60_000} minutes ahead`;
  const caption =
    act === 'split'
      ? {
          headline: `You are split. ${scene.task}`,
          why: 'The network is cut in two. No message gets through the wall.',
        }
      : {
          headline:
            name === 'blue first'
              ? 'You are split again. The blue side writes first.'
              : 'Now the pink side writes, last.',
          why: `${clockSentence}. Add one thing to a new list.`,
        };
  const showsOlderThings = act === 'split' && olderThings.length > 0;
  return {
    ...BLANK_PICTURE,
    ...caption,
    lists,
    hasWall: true,
    away: awayRows(away, wording, 'none'),
    footnotes: showsOlderThings
      ? [`From before the split, both sides have ${shortList(olderThings.map((each) => quoted(each, wording)))}.`]
      : [],
  };
}

function lastWritePicture(outcome: ListOutcome, wording: Wording): ScenePicture {
  const { things, before: olderCount, guesses } = outcome;
  const [lastBlue, lastPink] = SIDES.map((side) => things.findLast(({ place }) => place === side));
  // If the sides' last writes are less than a second apart, their times need milliseconds to show which was later.
  const isClose =
    lastBlue !== undefined && lastPink !== undefined && Math.abs(lastBlue.wallClockMs - lastPink.wallClockMs) < 1_000;
  const lists = SIDES.map((side): ListPicture => {
    const theirThings = things.filter(({ place }) => place === side);
    const last = theirThings.at(-1);
    const has = (fate: JudgedThing['fate']) => theirThings.some((thing) => thing.fate === fate);
    const status = !has('kept') ? 'thrown away' : has('lost') ? 'partly lost' : 'everybody has it now';
    return {
      side,
      title: `${SIDE_TITLES[side]}’s list`,
      status: last ? status : 'nothing new',
      // After tampering, the last thing's author may not be the one who saved last, and would look like the culprit.
      detail:
        last && !isTamperedWith(things)
          ? `Last saved by ${wording.nameOf(last.by)}, whose clock said ${wording.timeOf(last.wallClockMs, isClose)}`
          : null,
      chips: theirThings.map((thing) => ({
        ...chipOf(thing, wording),
        isGone: thing.fate !== 'kept',
      })),
    };
  });
  // Overwritten things were already missing from their own side's list before the merge.
  const overwritten = things.filter(({ fate }) => fate === 'overwritten').map((thing) => quoted(thing, wording));
  const footnotes = [
    overwritten.length > 0 && explainOverwritten(shortList(overwritten), overwritten.length),
    [
      olderCount > 0 && `Both lists also have the ${counted(olderCount, 'thing')} from before.`,
      guessesText('split', guesses),
    ]
      .filter(Boolean)
      .join(' '),
  ];
  return {
    ...BLANK_PICTURE,
    ...explainLastWriteWins(outcome, wording),
    lists,
    away: awayRows(thingsWithoutSide(things), wording, 'last write wins'),
    footnotes: footnotes.filter((footnote): footnote is string => Boolean(footnote)),
  };
}

function crdtPicture(outcome: ListOutcome, wording: Wording): ScenePicture {
  const { things, before: olderCount } = outcome;
  // In the order of writing, so the two colours mix, and a page that shows only some chips has both.
  const chips = things.map((thing) => chipOf(thing, wording));
  const status = olderCount > 0 ? `the list also has its ${counted(olderCount, 'older thing')}` : '';
  return {
    ...BLANK_PICTURE,
    ...explainCrdt(outcome),
    lists: [{ side: null, title: 'Added while you were split', status, detail: null, chips }],
    away: awayRows(thingsWithoutSide(things), wording, 'both'),
  };
}

function disputePicture(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const disputed = scene.disputed!;
  const thing = quoted(disputed, wording);
  const { removers, adders, captains }: Dispute =
    scene.outcomes.dispute ??
    disputeOf(
      live.edits.filter((edit) => live.isCounted(edit)),
      disputed.text,
    );
  const lists = SIDES.map((side): ListPicture => {
    const [authors, verb] = side === 'blue' ? [removers, 'removed it'] : [adders, 'added it again'];
    const sideCaptains = captains.filter((id) => sideOf(scene, id) === side);
    const chip = chipOf({ ...disputed, place: authors.length > 0 ? side : 'together' }, wording);
    const captainChip = (by: NodeId): Chip => ({
      ...chip,
      by,
      text: '',
      displayText: `Captain: ${wording.nameOf(by)}`,
      author: '',
      side,
    });
    return {
      side,
      title: SIDE_TITLES[side],
      status: authors.length > 0 ? `${namesOf(authors, wording)} ${verb}` : 'hasn’t touched it yet',
      detail: null,
      chips: [{ ...chip, author: '', isGone: side === 'blue' && authors.length > 0 }, ...sideCaptains.map(captainChip)],
    };
  });
  return {
    ...BLANK_PICTURE,
    headline: `You are split again. Blue: remove ${thing}. Pink: add it again.`,
    why: 'And the class needs one captain, so each side names one. Who dares?',
    lists,
    hasWall: true,
  };
}

function decisionPicture({ outcomes: { dispute }, disputed }: BoardScene, wording: Wording): ScenePicture | null {
  if (dispute === undefined) return null;
  const { removers, adders, captains } = dispute;
  const thing = quoted(disputed!, wording);
  const rows = dispute.decisions.map(({ engine, hasThing, captains: kept }): DecisionRow => {
    const rules = CONFLICT_RULES[engine];
    return {
      engine: ENGINE_NAMES[engine],
      thing: {
        result: hasThing ? 'stays' : 'gone',
        rule: removers.length > 0 && adders.length > 0 ? rules.thing : null,
      },
      captain: {
        result: namesOf(kept, wording) || 'nobody',
        dropped: namesOf(
          captains.filter((id) => !kept.includes(id)),
          wording,
        ),
        rule: captains.length > 1 ? rules.captain : null,
      },
    };
  });
  const guesses = guessesText('dispute', dispute.guesses);
  return {
    ...BLANK_PICTURE,
    ...explainDispute(dispute, thing),
    decisions: { thing, rows },
    footnotes: guesses ? [guesses] : [],
  };
}

/** A thing that was written while unplugged. Its fate is null until it has reached the other nodes. */
type AwayThing = Thing & { readonly fate: JudgedThing['fate'] | null };

/** The things of authors who were unplugged, and of latecomers who wrote in the console before they had a side. */
const thingsWithoutSide = (things: readonly JudgedThing[]) =>
  things.filter(({ place }) => place !== 'blue' && place !== 'pink');

function awayRows(
  things: readonly AwayThing[],
  naming: Naming,
  shownEngines: 'none' | 'last write wins' | 'both' | 'unjudged',
): AwayRow[] {
  return [...new Set(things.map(({ by }) => by))].map((by) => {
    const theirThings = things.filter((thing) => thing.by === by);
    const lostCount = theirThings.filter(({ fate }) => fate === 'lost').length;
    const them = theirThings.length === 1 ? 'it' : 'them';
    const lwwText =
      lostCount === 0
        ? `Last write wins kept ${them}`
        : `Last write wins lost ${lostCount === theirThings.length ? them : lostCount}`;
    const fates = {
      'last write wins': `${lwwText}.`,
      both: `${lwwText}. The CRDT kept ${them}.`,
      unjudged: 'Plugged in again.',
    };
    const survival = survivalOf(lostCount, theirThings.length);
    const mergedOutcome = shownEngines === 'unjudged' ? 'unjudged' : (`lww-${survival}-crdt-kept` as const);
    const isUnmerged = theirThings.some((thing) => thing.fate === null);
    return {
      by,
      name: naming.nameOf(by),
      chips: theirThings.map((thing) => ({
        ...chipOf(thing, naming),
        isGone: shownEngines === 'last write wins' && thing.fate === 'lost',
      })),
      outcome: isUnmerged ? 'unmerged' : mergedOutcome,
      fate: shownEngines === 'none' ? '' : isUnmerged ? 'Still unplugged.' : fates[shownEngines],
    };
  });
}

/** A text such as ‘3 of 7 have written’. Students who have written count even if their phones are asleep now. */
function writtenStatus(awake: readonly NodeId[], things: readonly AuthoredText[]): string {
  const writers = new Set(things.map(({ by }) => by));
  return `${writers.size} of ${unionSize(awake, writers)} ${writers.size === 1 ? 'has' : 'have'} written`;
}

const unionSize = (some: Iterable<NodeId>, others: Iterable<NodeId>) => new Set([...some, ...others]).size;

const shortList = (texts: readonly string[], max = MAX_QUOTED) =>
  listed(texts.length > max ? [...texts.slice(0, max - 1), `${texts.length - max + 1} more`] : texts);

const namesOf = (ids: readonly NodeId[], naming: Naming) =>
  shortList(
    ids.map((id) => naming.nameOf(id)),
    MAX_NAMES,
  );
