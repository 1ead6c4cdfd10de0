import { Random } from '../../../node/runtime/random.ts';
import { Mistake } from '../../student-code/mistake.ts';
import { CheckedCrdt, type CrdtCaller, FailedCall } from './checked-crdt.ts';
import { type CrdtFinding, findingOf, toldEvents } from './finding.ts';
import { type Meaning, NODE_NAMES } from './meanings.ts';
import { CRDT_STEPS, type CrdtStep } from './steps.ts';
import {
  continued,
  editsAt,
  emptyStory,
  eventsAfter,
  keyOf,
  MESSAGES,
  sentenceOf,
  type Story,
  type StoryEvent,
  type Violation,
  violationIn,
} from './story.ts';

/**
 * Looks for a story that breaks a student's CRDT. It plays all short stories breadth first, so the first one that it
 * finds is a shortest one. Then it plays some long ones by chance, and shrinks what it finds there.
 */

const LONG_STORIES = 30;
const LONG_STORY_EVENTS = 40;

export interface CheckOptions {
  /** Makes a fresh copy of the student's file. If the first one can't be made, `checkStep` throws that error. */
  readonly load: () => CrdtCaller;
  /** Says what the code has thrown, and in which line. */
  readonly problemOf: (error: unknown) => { readonly message: string; readonly line: number | null };
  /** Seeds the random choices of the long stories. */
  readonly secret?: string;
}

export interface CheckedStep {
  readonly stories: number;
  /** Null if the step is passed. */
  readonly finding: CrdtFinding | null;
}

/**
 * Checks the steps with these numbers, in order. A step's result is null if it needs one that hasn't passed.
 *
 * @param open makes the student's file ready for this step
 */
export async function* checkSteps(
  numbers: readonly number[],
  open: (number: number) => CheckOptions | Promise<CheckOptions>,
): AsyncGenerator<readonly [number: number, result: CheckedStep | null]> {
  const passed = new Set<number>();
  for (const number of numbers) {
    const step = CRDT_STEPS[number - 1]!;
    const isDue = step.needs === undefined || passed.has(step.needs);
    const result = isDue ? checkStep(step, await open(number)) : null;
    if (result?.finding === null) passed.add(number);
    yield [number, result];
  }
}

export function checkStep(step: CrdtStep, { load, problemOf, secret = '' }: CheckOptions): CheckedStep {
  const crdt = new CheckedCrdt(step.type, load);
  const search = new Search(crdt);
  try {
    const broken = search.playAll(step.meanings, step.depth) ?? search.playLong(step.meanings, secret);
    // Hidden state can look like any other bug, so it's ruled out before a law is named.
    search.current = null;
    crdt.assertNoHiddenState();
    return { stories: search.stories, finding: broken && findingOf(step, broken.story, broken.violation) };
  } catch (error) {
    if (!(error instanceof FailedCall)) throw error;
    const { cause, method, call } = error;
    const { message, line } = cause instanceof Mistake ? { message: cause.message, line: null } : problemOf(cause);
    const { current } = search;
    const events = current
      ? [...toldEvents(current.before), { says: sentenceOf(current.before, current.event), nodes: [] }]
      : [];
    const finding: CrdtFinding = {
      law: null,
      says:
        cause instanceof Mistake
          ? message
          : `Your ${method} stopped${line === null ? '' : ` at line ${line}`}: ${message}`,
      evidence: method === 'start' ? '' : `The call was ${call}.`,
      line,
      events,
      isShortest: events.length <= step.depth + 1,
      results: [],
    };
    return { stories: search.stories, finding };
  }
}

interface BrokenStory {
  readonly story: Story;
  readonly violation: Violation;
}

/** An event of a long story. It stays possible if events before it are left out. */
interface Choice {
  /** The node that edits, or null for a message. */
  readonly editor: number | null;
  /** Picks one of the possible events, from 0 to 1. */
  readonly share: number;
}

class Search {
  stories = 0;
  /** The event that is being played, in case the code stops. */
  current: Story['last'] = null;
  private readonly crdt: CheckedCrdt;

  constructor(crdt: CheckedCrdt) {
    this.crdt = crdt;
  }

  playAll(meanings: readonly Meaning[], depth: number): BrokenStory | null {
    let stories = meanings.map((meaning) => emptyStory(this.crdt, meaning));
    const violation = violationIn(this.crdt, stories[0]!);
    if (violation) return { story: stories[0]!, violation };
    const known = new Map(stories.map((story) => [story.meaning, new Set([keyOf(story)])]));
    for (let length = 1; length <= depth; length++) {
      const longer: Story[] = [];
      for (const before of stories) {
        const keys = known.get(before.meaning)!;
        for (const event of eventsAfter(before)) {
          this.stories += 1;
          const { story, violation } = this.play(before, event);
          if (violation) return { story, violation };
          if (length === depth) continue;
          const key = keyOf(story);
          if (!keys.has(key)) longer.push(story);
          keys.add(key);
        }
      }
      stories = longer;
    }
    return null;
  }

  playLong(meanings: readonly Meaning[], secret: string): BrokenStory | null {
    const random = new Random(`crdt ${secret}`);
    for (let nth = 0; nth < LONG_STORIES; nth++) {
      this.stories += 1;
      const meaning = meanings[nth % meanings.length]!;
      const choices = randomChoices(random);
      const broken = this.playChoices(meaning, choices);
      if (broken) return this.shrunk(meaning, choices, broken);
    }
    return null;
  }

  private play(before: Story, event: StoryEvent): { readonly story: Story; readonly violation: Violation | null } {
    this.current = { before, event };
    const story = continued(this.crdt, before, event);
    return { story, violation: violationIn(this.crdt, story) };
  }

  private playChoices(meaning: Meaning, choices: readonly Choice[]): BrokenStory | null {
    let before = emptyStory(this.crdt, meaning);
    for (const { editor, share } of choices) {
      const events = editor === null ? MESSAGES : editsAt(before, editor);
      const event = events[Math.floor(share * events.length)];
      if (!event) continue;
      const { story, violation } = this.play(before, event);
      if (violation) return { story, violation };
      before = story;
    }
    return null;
  }

  /** Leaves out events for as long as something still breaks. */
  private shrunk(meaning: Meaning, choices: readonly Choice[], broken: BrokenStory): BrokenStory {
    for (const count of [8, 4, 2, 1])
      for (let from = choices.length - count; from >= 0; from--) {
        const fewer = choices.toSpliced(from, count);
        const stillBroken = this.playChoices(meaning, fewer);
        if (stillBroken) return this.shrunk(meaning, fewer, stillBroken);
      }
    return broken;
  }
}

/** One node makes most of the edits, so that its counts get high. */
function randomChoices(random: Random): Choice[] {
  const anyNode = () => random.below(NODE_NAMES.length);
  const busiest = anyNode();
  return Array.from({ length: LONG_STORY_EVENTS }, () => {
    const editor = random.next() < 0.5 ? busiest : anyNode();
    return { editor: random.next() < 0.55 ? editor : null, share: random.next() };
  });
}
