import type { Setting } from '../lab-kit/lab.ts';
import { EXAMPLES } from '../../protocols/merge/comparison/examples.ts';
import { MAX_TASK_LENGTH } from '../../room/board-scene.ts';
import { type Watch, WATCHES } from '../../room/choices.ts';
import { shortened } from '../../node/trace/shortened.ts';
import type { Json } from '../../node/vocabulary.ts';
import {
  type Catalogue,
  type LabStep,
  type Plan,
  type PlanStep,
  type QuestionStep,
  STEP_KINDS,
  type StepKind,
  type WatchStep,
} from './plan.ts';
import { listed } from '../lab-kit/wording.ts';

/**
 * Checks a plan that comes from a file, a link or the console. People write these by hand, so each problem is a sentence
 * that says what to do, together with the place where it is.
 */

/** Even the plan of the whole course has fewer steps. */
export const MAX_STEPS = 100;

/** Phones and the projector label answers from A to H. */
export const MAX_ANSWERS = 8;

/** In characters. All but the notes have to fit on the projector. */
export const MAX_LENGTHS = { title: 100, task: MAX_TASK_LENGTH, question: 300, answer: 150, why: 500, notes: 2_000 };

/** An error message quotes up to this many characters of a wrong name. */
const MAX_REPEATED_LENGTH = 50;

/** The keys and indices that lead from a plan to one of its values, such as `['steps', 2, 'lab']`. */
export type PlanPath = readonly (string | number)[];

export class PlanProblem extends Error {
  readonly path: PlanPath;

  constructor(path: PlanPath, message: string) {
    super(message);
    this.path = path;
  }

  /** From 0. Null if the problem isn't in a step. */
  get step(): number | null {
    const [field, index] = this.path;
    return field === 'steps' && typeof index === 'number' ? index : null;
  }

  /** The message with its step's number, for a plan that isn't in a file and so has no line numbers. */
  get sentence(): string {
    return this.step === null ? this.message : `Step ${this.step + 1}: ${this.message}`;
  }
}

type Fields = { readonly [name: string]: unknown };

const FIELDS: { readonly [Kind in StepKind]: readonly string[] } = {
  lab: ['lab', 'settings', 'notes'],
  watch: ['watch', 'task', 'notes'],
  example: ['example', 'notes'],
  puzzle: ['puzzle', 'notes'],
  question: ['question', 'answers', 'right', 'why', 'notes'],
};

/** Rejects with the first `PlanProblem`. It loads the labs whose settings the plan changes. */
export async function checkedPlan(input: unknown, catalogue: Catalogue): Promise<Plan> {
  if (!hasFields(input)) throw new PlanProblem([], 'A plan has a ‘title’ and a list of ‘steps’.');
  onlyFields(input, ['title', 'steps'], []);
  const title = text(input['title'], ['title'], 'The title', MAX_LENGTHS.title);
  const given = input['steps'];
  if (!Array.isArray(given) || given.length === 0) throw new PlanProblem(['steps'], 'A plan needs at least one step.');
  if (given.length > MAX_STEPS) throw new PlanProblem(['steps', MAX_STEPS], `A plan has ${MAX_STEPS} steps at most.`);
  const steps: PlanStep[] = [];
  for (const [index, step] of given.entries()) steps.push(await checkedStep(step, ['steps', index], catalogue));
  return { title, steps };
}

async function checkedStep(step: unknown, path: PlanPath, catalogue: Catalogue): Promise<PlanStep> {
  const kind = hasFields(step) ? STEP_KINDS.find((each) => each in step) : undefined;
  if (!hasFields(step) || kind === undefined)
    throw new PlanProblem(path, `A step begins with ${quotedList(STEP_KINDS, 'or')}.`);
  onlyFields(step, FIELDS[kind], path);
  const notes = optionalText(step['notes'], [...path, 'notes'], 'The note', MAX_LENGTHS.notes);
  return { ...(await contentOf(kind, step, path, catalogue)), ...(notes && { notes }) };
}

async function contentOf(kind: StepKind, step: Fields, path: PlanPath, catalogue: Catalogue): Promise<PlanStep> {
  const nameAmong = (names: readonly string[], what: string) => oneOf(step[kind], names, [...path, kind], what);
  const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
  switch (kind) {
    case 'lab':
      return labStep(nameAmong(namesOf(catalogue.labs), 'lab'), step['settings'], [...path, 'settings'], catalogue);
    case 'watch':
      return watchStep(nameAmong(WATCHES, 'thing to watch') as Watch, step['task'], [...path, 'task']);
    case 'example':
      return { example: nameAmong(namesOf(EXAMPLES), 'example') };
    case 'puzzle':
      return { puzzle: nameAmong([...catalogue.puzzles.keys()], 'puzzle') };
    case 'question':
      return questionStep(step, path);
  }
}

function watchStep(watch: Watch, given: unknown, path: PlanPath): WatchStep {
  const task = optionalText(given, path, 'The task', MAX_LENGTHS.task);
  if (task !== '' && watch !== 'board') throw new PlanProblem(path, 'Only the board has a ‘task’.');
  return { watch, ...(task && { task }) };
}

async function labStep(lab: string, settings: unknown, path: PlanPath, catalogue: Catalogue): Promise<LabStep> {
  if (settings === undefined || settings === null) return { lab };
  if (!hasFields(settings)) throw new PlanProblem(path, 'Each setting is a name with a value, such as ‘loss: 0.3’.');
  if (Object.keys(settings).length === 0) return { lab };
  const known = (await catalogue.labNamed(lab))!.settings as { readonly [name: string]: Setting<Json> };
  for (const [name, value] of Object.entries(settings)) {
    const { of } = known[oneOf(name, Object.keys(known), [...path, name], 'setting')]!;
    if (!of.includes(value as Json))
      throw new PlanProblem([...path, name], `‘${name}’ can be ${quotedList(of.map(String), 'or')}.`);
  }
  return { lab, settings: settings as NonNullable<LabStep['settings']> };
}

function questionStep(step: Fields, path: PlanPath): QuestionStep {
  const question = text(step['question'], [...path, 'question'], 'The question', MAX_LENGTHS.question);
  const given = step['answers'];
  if (!Array.isArray(given) || given.length < 2 || given.length > MAX_ANSWERS)
    throw new PlanProblem([...path, 'answers'], `A question needs a list of 2 to ${MAX_ANSWERS} answers.`);
  const answers = given.map((answer, index) =>
    text(answer, [...path, 'answers', index], `Answer ${index + 1}`, MAX_LENGTHS.answer),
  );
  const repeated = answers.findIndex((answer, index) => answers.indexOf(answer) < index);
  if (repeated >= 0)
    throw new PlanProblem([...path, 'answers', repeated], `‘${answers[repeated]}’ is there twice. Change one of them.`);
  const marked = [step['right'] ?? []].flat().map((answer) => {
    // In the console, an answer may also be given by its index. A file's numbers arrive here as texts.
    const found = typeof answer === 'number' ? answers[answer] : typeof answer === 'string' && answer.trim();
    if (found && answers.includes(found)) return found;
    throw new PlanProblem([...path, 'right'], `‘right’ repeats one of the answers: ${quotedList(answers, 'or')}.`);
  });
  const right = answers.filter((answer) => marked.includes(answer));
  const why = optionalText(step['why'], [...path, 'why'], 'The explanation', MAX_LENGTHS.why);
  return { question, answers, ...(right.length > 0 && { right }), ...(why && { why }) };
}

function hasFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function onlyFields(fields: Fields, allowed: readonly string[], path: PlanPath): void {
  const stray = Object.keys(fields).find((name) => !allowed.includes(name));
  if (stray !== undefined)
    throw new PlanProblem(
      [...path, stray],
      `‘${shortened(stray, MAX_REPEATED_LENGTH)}’ doesn’t belong here. Only ${quotedList(allowed, 'and')} do.`,
    );
}

/** @param what the field's name for error messages, capitalised to begin a sentence */
function text(value: unknown, path: PlanPath, what: string, maxLength: number): string {
  const found = optionalText(value, path, what, maxLength);
  if (found === '') throw new PlanProblem(path, `${what} is missing.`);
  return found;
}

function optionalText(value: unknown, path: PlanPath, what: string, maxLength: number): string {
  if (value === undefined || value === null) return '';
  if (typeof value !== 'string') throw new PlanProblem(path, `${what} must be a text. Put it in quotation marks.`);
  const trimmed = value.trim();
  if (trimmed.length > maxLength)
    throw new PlanProblem(path, `${what} has ${trimmed.length} characters. Shorten it to ${maxLength}.`);
  return trimmed;
}

/** An error lists up to this many valid names. If there are more, it suggests the most similar one. */
const MAX_LISTED = 6;

function oneOf(value: unknown, names: readonly string[], path: PlanPath, what: string): string {
  if (typeof value === 'string' && names.includes(value)) return value;
  const given = typeof value === 'string' ? shortened(value, MAX_REPEATED_LENGTH) : '';
  const wrong = given === '' ? `The ${what} needs a name.` : `There’s no ${what} ‘${given}’.`;
  if (names.length === 0) throw new PlanProblem(path, `${wrong} Leave it out.`);
  if (names.length <= MAX_LISTED) throw new PlanProblem(path, `${wrong} Choose ${quotedList(names, 'or')}.`);
  throw new PlanProblem(path, `${wrong} Did you mean ‘${mostSimilar(given, names)}’?`);
}

/** The name that shares the most pairs of neighbouring letters with this text. */
function mostSimilar(given: string, names: readonly string[]): string {
  const wanted = given.toLowerCase().replaceAll(' ', '-');
  const share = (name: string) =>
    [...name.slice(1)].filter((_, index) => wanted.includes(name.slice(index, index + 2))).length / name.length;
  return names.reduce((best, name) => (share(name) > share(best) ? name : best));
}

function quotedList(words: readonly string[], last: 'and' | 'or'): string {
  const quoted = words.map((word) => `‘${word}’`);
  return listed(quoted, last);
}
