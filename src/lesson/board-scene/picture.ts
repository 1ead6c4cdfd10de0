import { idOf } from '../../protocols/merge/edit.ts';
import type { BoardScene, Dispute, JudgedThing, ListOutcome, Side, Thing } from '../../room/board-scene.ts';
import type { Phrase } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ANSWERS, disputeOf, guessesOf, type ListAct, type ThingEdit, thingEdits } from './edits.ts';
import { type Evidence, keptByLastWriteWins, thingOf } from './judge.ts';
import { CLOCK_AHEAD_MS, sideOf, stepOf } from './steps.ts';
import { ENGINE_NAMES, type Naming, questionOf, quoted, RULES } from './words.ts';
import { tellCrdt, tellDispute, tellGuesses, tellLastWriteWins, tellOverwritten } from './words.ts';
import { counted, listed } from '../lab-kit/wording.ts';

/** What the projector shows in each step, as plain data. Phones show a result's picture below their own story. */

export interface Chip extends Phrase {
  /** What is drawn. `text` is what its author wrote. */
  readonly shown: string;
  readonly author: string;
  /** Colour means the side, and nothing else. */
  readonly side: Side | null;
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

export const survivalOf = (lost: number, written: number): Survival =>
  lost === 0 ? 'kept' : lost === written ? 'lost' : 'partly-lost';

/** A student who has written while their plug was out. */
export interface AwayRow {
  readonly by: NodeId;
  readonly name: string;
  readonly chips: readonly Chip[];
  readonly outcome: 'unmerged' | `lww-${Survival}-crdt-${Survival}`;
  /** The outcome in words, as far as the step tells it. */
  readonly fate: string;
}

export interface DecisionRow {
  readonly engine: string;
  readonly thing: { readonly result: string; readonly rule: string | null };
  /** `dropped` names the captains that this engine has thrown away. */
  readonly captain: { readonly result: string; readonly dropped: string; readonly rule: string | null };
}

export interface ScenePicture {
  readonly headline: string;
  readonly why: string | null;
  readonly answers: readonly string[];
  readonly lists: readonly ListPicture[];
  readonly hasWall: boolean;
  readonly decisions: { readonly thing: string; readonly rows: readonly DecisionRow[] } | null;
  /** Large, side by side. */
  readonly scores: readonly string[];
  readonly away: readonly AwayRow[];
  readonly notes: readonly string[];
}

/** The class as an observer sees it now. */
export interface LiveClass extends Evidence {
  /** Sleepers aren't waited for. */
  readonly awake: readonly NodeId[];
  /** Whether any node whose plug is in has this edit. */
  hasArrived(edit: ThingEdit): boolean;
}

export interface Wording extends Naming {
  /** '10:42:07', or exactly: '10:42:07.310'. */
  timeOf(wall: Milliseconds, isExact: boolean): string;
}

const BLANK = {
  why: null,
  answers: [],
  lists: [],
  hasWall: false,
  decisions: null,
  scores: [],
  away: [],
  notes: [],
} satisfies Omit<ScenePicture, 'headline'>;

const SIDES = ['blue', 'pink'] as const;
const SIDE_TITLES = { blue: 'Blue side', pink: 'Pink side' };

/** A sentence quotes this many things or names, and counts the rest. */
const MAX_QUOTED = 3;

const MEETING = 'The wall is down, and the two sides are meeting again…';

export function pictureOf(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const { name, act, isApart } = stepOf(scene);
  const result = resultPictureOf(scene, wording);
  if (result !== null) return result;
  if (act === 'together') return togetherPicture(scene, live, wording);

  if (name === 'predict' || name === 'predict again') {
    const frozen = scene.outcomes[act]?.guesses;
    const guessers = guessesOf(live.edits, act);
    const answered = frozen?.reduce((sum, count) => sum + count, 0) ?? guessers.size;
    const count = frozen
      ? `${answered} answered.`
      : `${answered} of ${together(live.awake, guessers.keys())} have answered.`;
    const question = questionOf(act, scene.disputed ? quoted(scene.disputed, wording) : '');
    return { ...BLANK, ...question, answers: ANSWERS[act], scores: [count] };
  }

  const apart = act === 'dispute' ? disputePicture(scene, live, wording) : apartPicture(scene, act, live, wording);
  return isApart ? apart : { ...apart, headline: MEETING, why: null, hasWall: false };
}

/** Null unless the step shows a result, and that has been written. */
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
  return { by, text, shown: naming.textOf(thing), author: naming.nameOf(by), side, isGone: false };
}

/** Nothing is compared here, unless somebody has unplugged, written, and come back. */
function togetherPicture(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const written = thingEdits(live.edits, 'together').map((edit) => ({
    edit,
    thing: thingOf(scene, 'together', edit, live),
    hasArrived: live.hasArrived(edit),
  }));
  const arrived = written.filter(({ thing, hasArrived }) => hasArrived || thing.place !== 'unplugged');
  const hasMerged = arrived.some(({ thing }) => thing.place === 'unplugged');
  const kept = hasMerged
    ? keptByLastWriteWins(
        'together',
        arrived.map(({ edit }) => edit),
      )
    : null;
  const away = written.flatMap((each): AwayThing[] => {
    if (each.thing.place !== 'unplugged') return [];
    return [{ ...each.thing, fate: !each.hasArrived ? null : kept!.has(idOf(each.edit)) ? 'kept' : 'lost' }];
  });
  const things = arrived.map(({ thing }) => thing);
  const status = haveWritten(
    live.awake,
    written.map(({ thing }) => thing),
  );
  const chips = things.map((thing) => chipOf(thing, wording));
  return {
    ...BLANK,
    headline: scene.task,
    lists: [{ side: null, title: 'Your list', status, detail: null, chips }],
    away: awayRows(away, wording, 'both'),
    notes: kept
      ? [`This is the CRDT’s list. Last write wins only has ${kept.size} of its ${counted(things.length, 'thing')}.`]
      : [],
  };
}

function apartPicture(scene: BoardScene, act: Exclude<ListAct, 'together'>, live: LiveClass, wording: Wording) {
  const frozen = scene.outcomes[act]?.things;
  const things: readonly Thing[] = frozen ?? thingEdits(live.edits, act).map((edit) => thingOf(scene, act, edit, live));
  const { name } = stepOf(scene);
  const lists = SIDES.map((side): ListPicture => {
    const own = things.filter(({ place }) => place === side);
    const isOnSide = (id: NodeId) => sideOf(scene, id) === side;
    const count = haveWritten(
      live.awake.filter(isOnSide),
      things.filter(({ by }) => isOnSide(by)),
    );
    const waits = name === 'blue first' && side === 'pink';
    return {
      side,
      title: SIDE_TITLES[side],
      status: frozen ? counted(own.length, 'thing') : waits ? 'waits' : count,
      detail: null,
      chips: own.map((thing) => chipOf(thing, wording)),
    };
  });
  const away = things.flatMap((thing) => (thing.place === 'unplugged' ? { ...thing, fate: null } : []));
  const before = thingEdits(live.edits, 'together').map((edit) => thingOf(scene, 'together', edit, live));
  const ahead = `The blue side’s clocks are now ${CLOCK_AHEAD_MS / 60_000} minutes ahead`;
  const words =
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
          why: `${ahead}. Add one thing to a new list.`,
        };
  const hasBefore = act === 'split' && before.length > 0;
  return {
    ...BLANK,
    ...words,
    lists,
    hasWall: true,
    away: awayRows(away, wording, 'none'),
    notes: hasBefore
      ? [`From before the split, both sides have ${someOf(before.map((each) => quoted(each, wording)))}.`]
      : [],
  };
}

function lastWritePicture(outcome: ListOutcome, wording: Wording): ScenePicture {
  const { things, before, guesses } = outcome;
  const [blue, pink] = SIDES.map((side) => things.findLast(({ place }) => place === side));
  const isClose = blue !== undefined && pink !== undefined && Math.abs(blue.wall - pink.wall) < 1_000;
  const lists = SIDES.map((side): ListPicture => {
    const own = things.filter(({ place }) => place === side);
    const last = own.at(-1);
    const has = (fate: JudgedThing['fate']) => own.some((thing) => thing.fate === fate);
    const status = !has('kept') ? 'thrown away' : has('lost') ? 'partly lost' : 'everybody has it now';
    return {
      side,
      title: `${SIDE_TITLES[side]}’s list`,
      status: last ? status : 'nothing new',
      detail: last
        ? `Last saved by ${wording.nameOf(last.by)}, whose clock said ${wording.timeOf(last.wall, isClose)}`
        : null,
      chips: own.map((thing) => ({
        ...chipOf(thing, wording),
        isGone: thing.fate !== 'kept',
      })),
    };
  });
  const overwritten = things.filter(({ fate }) => fate === 'overwritten').map((thing) => quoted(thing, wording));
  const notes = [
    overwritten.length > 0 && tellOverwritten(someOf(overwritten), overwritten.length),
    [before > 0 && `Both lists also have the ${counted(before, 'thing')} from before.`, tellGuesses('split', guesses)]
      .filter(Boolean)
      .join(' '),
  ];
  return {
    ...BLANK,
    ...tellLastWriteWins(outcome, wording),
    lists,
    away: awayRows(withoutSide(things), wording, 'last write wins'),
    notes: notes.filter((note): note is string => Boolean(note)),
  };
}

function crdtPicture(outcome: ListOutcome, wording: Wording): ScenePicture {
  const { things, before } = outcome;
  // In the order of writing, so the two colours mix, and a sample has both.
  const chips = things.map((thing) => chipOf(thing, wording));
  const status = before > 0 ? `the list also has its ${counted(before, 'older thing')}` : '';
  return {
    ...BLANK,
    ...tellCrdt(outcome),
    lists: [{ side: null, title: 'Added while you were split', status, detail: null, chips }],
    away: awayRows(withoutSide(things), wording, 'both'),
  };
}

function disputePicture(scene: BoardScene, live: LiveClass, wording: Wording): ScenePicture {
  const disputed = scene.disputed!;
  const thing = quoted(disputed, wording);
  const { removers, adders, captains }: Dispute = scene.outcomes.dispute ?? disputeOf(live.edits, disputed.text);
  const lists = SIDES.map((side): ListPicture => {
    const [doers, verb] = side === 'blue' ? [removers, 'removed it'] : [adders, 'added it again'];
    const named = captains.filter((id) => sideOf(scene, id) === side);
    const chip = chipOf({ ...disputed, place: doers.length > 0 ? side : 'together' }, wording);
    const captainChip = (by: NodeId): Chip => ({
      ...chip,
      by,
      text: '',
      shown: `Captain: ${wording.nameOf(by)}`,
      author: '',
      side,
    });
    return {
      side,
      title: SIDE_TITLES[side],
      status: doers.length > 0 ? `${namesOf(doers, wording)} ${verb}` : 'hasn’t touched it yet',
      detail: null,
      chips: [{ ...chip, author: '', isGone: side === 'blue' && doers.length > 0 }, ...named.map(captainChip)],
    };
  });
  return {
    ...BLANK,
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
    const rules = RULES[engine];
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
  const guesses = tellGuesses('dispute', dispute.guesses);
  return { ...BLANK, ...tellDispute(dispute, thing), decisions: { thing, rows }, notes: guesses ? [guesses] : [] };
}

/** Its fate is null until it has met the others. */
type AwayThing = Thing & { readonly fate: JudgedThing['fate'] | null };

/** Besides the unplugged, that's a latecomer who wrote in the console before they had a side. */
const withoutSide = (things: readonly JudgedThing[]) =>
  things.filter(({ place }) => place !== 'blue' && place !== 'pink');

function awayRows(things: readonly AwayThing[], naming: Naming, tells: 'none' | 'last write wins' | 'both'): AwayRow[] {
  return [...new Set(things.map(({ by }) => by))].map((by) => {
    const own = things.filter((thing) => thing.by === by);
    const lost = own.filter(({ fate }) => fate === 'lost').length;
    const them = own.length === 1 ? 'it' : 'them';
    const lww =
      lost === 0 ? `Last write wins kept ${them}` : `Last write wins lost ${lost === own.length ? them : lost}`;
    const fate = tells === 'both' ? `${lww}. The CRDT kept ${them}.` : `${lww}.`;
    const survival = survivalOf(lost, own.length);
    const isUnmerged = own.some((thing) => thing.fate === null);
    return {
      by,
      name: naming.nameOf(by),
      chips: own.map((thing) => ({
        ...chipOf(thing, naming),
        isGone: tells === 'last write wins' && thing.fate === 'lost',
      })),
      outcome: isUnmerged ? 'unmerged' : `lww-${survival}-crdt-kept`,
      fate: tells === 'none' ? '' : isUnmerged ? 'Still unplugged.' : fate,
    };
  });
}

/** Those who have written count even if they sleep now. */
function haveWritten(awake: readonly NodeId[], things: readonly Phrase[]): string {
  const writers = new Set(things.map(({ by }) => by));
  return `${writers.size} of ${together(awake, writers)} ${writers.size === 1 ? 'has' : 'have'} written`;
}

const together = (some: Iterable<NodeId>, others: Iterable<NodeId>) => new Set([...some, ...others]).size;

const someOf = (all: readonly string[], max = MAX_QUOTED) =>
  listed(all.length > max ? [...all.slice(0, max - 1), `${all.length - max + 1} more`] : all);

const namesOf = (ids: readonly NodeId[], naming: Naming) =>
  someOf(
    ids.map((id) => naming.nameOf(id)),
    2,
  );
