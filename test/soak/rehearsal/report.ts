import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Fault } from '../../gallery/inspect-page.ts';

/** What a rehearsal looks for, each with the words that it's counted under. */
export const PROBLEM_TITLES = {
  wait: 'long waits for somebody who isn’t there',
  stuck: 'rounds that didn’t end',
  tap: 'taps that didn’t count',
  error: 'page errors',
  'cut off': 'things that are cut off',
  overlap: 'things that overlap',
  'too small': 'things that are too small',
  'no name': 'controls without a name',
} as const satisfies Record<Fault['kind'], string> & Record<string, string>;

export type ProblemKind = keyof typeof PROBLEM_TITLES;
export const PROBLEM_KINDS = Object.keys(PROBLEM_TITLES) as readonly ProblemKind[];

export interface Problem {
  readonly kind: ProblemKind;
  readonly text: string;
  /** The number of the picture that shows it. Null for what no picture can show. */
  readonly picture: number | null;
}

/** The projector and a phone at the same moment. */
export interface Picture {
  /** Such as '3.2', for the second picture of the third step. */
  readonly name: string;
  readonly caption: string;
  readonly projector: Buffer;
  readonly phone: Buffer;
}

/** What happened during one step of the plan. Step 0 is the class's arrival, and the last is the plan's end. */
export class StepReport {
  readonly number: number;
  readonly title: string;
  readonly pictures: Picture[] = [];
  readonly problems: Problem[] = [];
  /** By phone: its predictions, and its choices in rounds and things on the list. */
  readonly inputs = new Map<string, { votes: number; moves: number }>();
  readonly #beganAt = performance.now();
  #endedAt: Milliseconds | null = null;

  constructor(number: number, title: string) {
    this.number = number;
    this.title = title;
  }

  get elapsedMs(): Milliseconds {
    return (this.#endedAt ?? performance.now()) - this.#beganAt;
  }

  get heading(): string {
    return `${this.number}. ${this.title} (${inSeconds(this.elapsedMs)})`;
  }

  /** The problems as sentences, the worst kind first. */
  get lines(): { readonly kind: ProblemKind; readonly text: string }[] {
    return PROBLEM_KINDS.flatMap((kind) => this.problems.filter((problem) => problem.kind === kind)).map(
      ({ kind, text, picture }) => ({ kind, text: picture === null ? text : `${this.number}.${picture} ${text}` }),
    );
  }

  /** For something that happened. It counts each time. */
  add(kind: ProblemKind, text: string): void {
    this.problems.push({ kind, text, picture: null });
  }

  countInput(phone: string, input: 'votes' | 'moves'): void {
    const counts = this.inputs.get(phone) ?? { votes: 0, moves: 0 };
    this.inputs.set(phone, { ...counts, [input]: counts[input] + 1 });
  }

  /** A fault that stays on a screen only counts in the step's first picture of it. */
  addPicture(picture: Omit<Picture, 'name'>, faults: readonly Fault[]): void {
    const number = this.pictures.length + 1;
    this.pictures.push({ ...picture, name: `${this.number}.${number}` });
    for (const { kind, text } of faults)
      if (!this.problems.some((known) => gistOf(known.text) === gistOf(text)))
        this.problems.push({ kind, text, picture: number });
  }

  end(): void {
    this.#endedAt ??= performance.now();
  }

  toString(): string {
    return [this.heading, ...this.lines.map(({ kind, text }) => `  ${kind.padEnd(10)}${text}`)].join('\n');
  }
}

/** How many more texts share a fault changes from picture to picture, but it's still the same fault. */
const gistOf = (fault: string) => fault.replace(/ and \d+ more$/, '');

export interface Report {
  readonly title: string;
  readonly steps: readonly StepReport[];
  /** Why the plan wasn't taught to its end. Null if it was. */
  readonly failure: string | null;
}

export function countsOf({ steps }: Report): { readonly title: string; readonly count: number }[] {
  const problems = steps.flatMap((step) => step.problems);
  return PROBLEM_KINDS.map((kind) => ({
    title: PROBLEM_TITLES[kind],
    count: problems.filter((problem) => problem.kind === kind).length,
  }));
}

export const inSeconds = (ms: Milliseconds) => `${Math.round(ms / 1_000)} s`;
