import type { CompareOptions, ComparedField } from '#src/protocols/merge/comparison/comparison.ts';
import { type Edit, fieldId, fieldOf, kindOf } from '#src/protocols/merge/edit.ts';
import { CRDT_TYPES } from '#src/workshop/student-code/crdt/contract.ts';
import { KIND_OF_TYPE, resultOf } from '#src/workshop/projects/build-crdt/result.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import {
  type FieldReport,
  type ReplayCrdtRequest,
  type ReplayReport,
  replayReportSchema,
} from '../../../sandbox/crdt-requests.ts';
import { NO_ANSWER } from '../../../sandbox/protocol-code.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';
import type { AuthorOf } from '../authors.ts';
import { crdtRow, emptyRow, type ResultRow, type RowVerdict } from '../comparison/result-row.ts';

/**
 * How many fields are replayed. Each may keep the sandbox busy until its watchdog fires, and a class can add hundreds.
 */
const MAX_FIELDS = 16;

/** Every replay begins at the first edit. While the class writes, this pause leaves time for the rest of the page. */
const PAUSE_MS: Milliseconds = 1_000;

/** The sandbox reports once a second that it's busy. After this many reports, the code counts as too slow. */
const MAX_BUSY_REPORTS = 30;

/** Error messages are cut to this length, because the student's code can put anything in them. */
const MAX_MESSAGE_LENGTH = 160;

const TOO_SLOW = 'It didn’t come back. It never ends, ran out of memory, or is too slow for this many edits.';

type ReplayedField = ReplayCrdtRequest['fields'][number] & { readonly id: string };

/** A student's CRDT on the teacher's page: plays the class's edits through it in a sandbox, and makes its rows. */
export class ShownCrdt {
  /** By `fieldId`. */
  #reports = $state.raw<ReadonlyMap<string, ReplayedField & { readonly report: FieldReport }>>(new Map());
  /** The fields as the comparison shows them now. Their reports may be about fewer edits. */
  #fields = $state.raw<readonly ReplayedField[]>([]);
  readonly #code: string;
  #sandbox: Sandbox | null = null;

  #isBusy = false;
  /** Code that has hung once isn't run again, and neither is any after `stop`. */
  #isOver = $state(false);

  constructor(code: string) {
    this.#code = code;
  }

  /** @param edits of the whole board, in causal order */
  show(edits: readonly Edit[]): void {
    this.#fields = fieldsOf(edits);
    if (!this.#isBusy) void this.#replayWhileEditsCome();
  }

  stop(): void {
    this.#isOver = true;
    this.#sandbox?.stop();
    this.#sandbox?.remove();
  }

  rowOf(name: string, field: ComparedField, authorOf: AuthorOf, options: CompareOptions): ResultRow {
    const note = (verdict: RowVerdict, word: string, explanation: string) =>
      emptyRow(name, verdict, { word, explanation, isHarm: false });
    if (field.kind === 'list') return note('absent', 'No list', 'Lists aren’t part of ‘Build a CRDT’.');
    const wanted = this.#fields.find(({ id }) => id === fieldId(field));
    if (!wanted) return note('skipped', 'Not played', `Only ${MAX_FIELDS} fields go through this code.`);
    const replayed = this.#reports.get(wanted.id);
    if (!replayed)
      return this.#isOver
        ? note('skipped', 'Not played', 'The code was stopped before.')
        : note('pending', 'Merging…', '');
    const { type, edits, report } = replayed;
    if ('stopped' in report) {
      const { line } = report.stopped;
      const hasHung = report.stopped.message === NO_ANSWER;
      const message = hasHung ? TOO_SLOW : report.stopped.message;
      const problem = `${line === null ? '' : `Line ${line}: `}${message}`.slice(0, MAX_MESSAGE_LENGTH);

      return {
        ...emptyRow(name, hasHung ? 'hung' : 'stopped', { word: 'Stopped', explanation: '', isHarm: true }),
        problem,
      };
    }
    if (report.outcome === null) return note('absent', `No ${type}`, `This code has no ${type} yet.`);
    const row = crdtRow(name, field.kind, resultOf(type, edits, report.outcome, options), authorOf);
    if (!this.#isCurrent(wanted)) {
      const word = this.#isOver ? 'Out of date' : 'Merging…';
      const verdict = this.#isOver ? 'stale' : 'pending';
      const explanation = 'This lacks the latest edits.';
      return { ...row, verdict, word, whose: '', explanation, isHarm: false, isKept: false };
    }
    if (report.outcome.converges) return row;
    const explanation =
      'This is one node’s result. A node that merges the same states in another order shows something else.';
    return { ...row, verdict: 'diverged', word: 'Nodes disagree', whose: '', explanation, isHarm: true, isKept: false };
  }

  #isCurrent({ id, edits }: ReplayedField): boolean {
    const replayed = this.#reports.get(id)?.edits;
    return edits.length === replayed?.length && edits.every((edit, nth) => edit === replayed[nth]);
  }

  async #replayWhileEditsCome(): Promise<void> {
    this.#isBusy = true;
    while (!this.#isOver) {
      const changed = this.#fields.filter((field) => !this.#isCurrent(field));
      if (changed.length === 0) break;
      await this.#replay(changed);
      await new Promise((resume) => setTimeout(resume, PAUSE_MS));
    }
    this.#isBusy = false;
  }

  async #replay(fields: readonly ReplayedField[]): Promise<void> {
    const waiting = [...fields];
    const order = { does: 'replay crdt', code: this.#code, fields } satisfies ReplayCrdtRequest;
    const sandbox = (this.#sandbox ??= new Sandbox());
    let busyReports = 0;
    await sandbox.run<ReplayReport>(order, replayReportSchema, (received) => {
      if ('isBusy' in received && ++busyReports <= MAX_BUSY_REPORTS) return false;
      const sent = 'isBusy' in received ? { problem: { message: NO_ANSWER, file: null, line: null } } : received;
      const isFatal = 'problem' in sent;
      const report = isFatal ? { stopped: sent.problem } : sent;
      const answered = waiting
        .splice(0, isFatal ? Infinity : 1)
        .map((field) => [field.id, { ...field, report }] as const);
      this.#reports = new Map([...this.#reports, ...answered]);
      this.#isOver ||= isFatal;
      return waiting.length === 0;
    });
    // The code may have left a timer running.
    sandbox.stop();
  }
}

/** Texts come last, because they take by far the longest. */
function fieldsOf(edits: readonly Edit[]): ReplayedField[] {
  const fields = new Map<string, ReplayedField & { readonly edits: Edit[] }>();
  for (const edit of edits) {
    const id = fieldOf(edit.action);
    const type = CRDT_TYPES.find((type) => KIND_OF_TYPE[type] === kindOf(edit.action));
    if (type && !fields.has(id) && fields.size < MAX_FIELDS) fields.set(id, { id, type, edits: [] });
    fields.get(id)?.edits.push(edit);
  }
  return [...fields.values()].sort((a, b) => CRDT_TYPES.indexOf(a.type) - CRDT_TYPES.indexOf(b.type));
}
