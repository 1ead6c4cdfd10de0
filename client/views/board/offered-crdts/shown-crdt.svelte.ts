import type { CompareOptions, ComparedField } from '#src/protocols/merge/comparison/comparison.ts';
import { type Edit, fieldId, fieldIdOf, fieldKindOf } from '#src/protocols/merge/edit.ts';
import { CRDT_TYPES } from '#src/workshop/student-code/crdt/contract.ts';
import { FIELD_KIND_BY_TYPE, crdtResultOf } from '#src/workshop/projects/build-crdt/result.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import {
  type FieldReport,
  type ReplayCrdtRequest,
  type ReplayReport,
  replayReportSchema,
} from '../../../sandbox/crdt-requests.ts';
import { NO_ANSWER_TEXT } from '../../../sandbox/requests.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';
import type { AuthorOf } from '../authors.ts';
import { crdtRow, emptyRow, type ResultRow, type RowVerdict } from '../comparison/result-row.ts';

/**
 * Runs a CRDT that a student has written on the class's edits of the shared board. Its results are further rows in the
 * table that compares how the built-in CRDTs have merged each field.
 */

/** Each replayed field may keep the sandbox busy until its watchdog fires, and a class can add hundreds. */
const MAX_FIELDS = 16;

/** Every replay begins at the first edit. While the class writes, this pause leaves time for the rest of the page. */
const REPLAY_PAUSE_MS: Milliseconds = 1_000;

/** The sandbox reports once a second that it's busy. After this many reports, the code counts as too slow. */
const MAX_BUSY_REPORTS = 30;

/** Error messages are cut to this length, because the student's code can put anything in them. */
const MAX_MESSAGE_LENGTH = 160;

const TOO_SLOW_TEXT = 'It didn’t come back. It never ends, ran out of memory, or is too slow for this many edits.';

/** A field of the shared board: its edits, and the data type in the student's code that is to hold it. */
type ReplayedField = ReplayCrdtRequest['fields'][number] & { readonly id: string };

/** The student's CRDT that the teacher has chosen to show. Its code is untrusted, so it runs in a sandbox. */
export class ShownCrdt {
  /** The sandbox's latest report on each field, with the edits that it's about. */
  #reportsByFieldId = $state.raw<ReadonlyMap<string, ReplayedField & { readonly report: FieldReport }>>(new Map());
  /** The fields as the comparison shows them now. Their reports may be about fewer edits. */
  #fields = $state.raw<readonly ReplayedField[]>([]);
  readonly #code: string;
  #sandbox: Sandbox | null = null;

  #isReplaying = false;
  /** Set by `stop`, and when the code hangs or fails as a whole. The code is never run again after that. */
  #isStopped = $state(false);

  constructor(code: string) {
    this.#code = code;
  }

  /** @param edits all edits of the board, in causal order */
  setEdits(edits: readonly Edit[]): void {
    this.#fields = groupByField(edits);
    if (!this.#isReplaying) void this.#replayWhileEditsCome();
  }

  stop(): void {
    this.#isStopped = true;
    this.#sandbox?.stop();
    this.#sandbox?.remove();
  }

  /** This CRDT's row for one field. A row's `verdict` is a code, and its `word` is what the page shows for that. */
  rowOf(name: string, field: ComparedField, authorOf: AuthorOf, options: CompareOptions): ResultRow {
    const statusRow = (verdict: RowVerdict, word: string, explanation: string) =>
      emptyRow(name, verdict, { word, explanation, isHarmful: false });
    if (field.kind === 'list') return statusRow('absent', 'No list', 'Lists aren’t part of ‘Build a CRDT’.');
    const currentField = this.#fields.find(({ id }) => id === fieldId(field));
    if (!currentField) return statusRow('skipped', 'Not played', `Only ${MAX_FIELDS} fields go through this code.`);
    const replayed = this.#reportsByFieldId.get(currentField.id);
    if (!replayed)
      return this.#isStopped
        ? statusRow('skipped', 'Not played', 'The code was stopped before.')
        : statusRow('pending', 'Merging…', '');
    const { type, edits, report } = replayed;
    // The code has thrown, or the sandbox's watchdog has ended it, which is reported as `NO_ANSWER_TEXT`.
    if ('stopped' in report) {
      const { line } = report.stopped;
      const hasHung = report.stopped.message === NO_ANSWER_TEXT;
      const message = hasHung ? TOO_SLOW_TEXT : report.stopped.message;
      const problem = `${line === null ? '' : `Line ${line}: `}${message}`.slice(0, MAX_MESSAGE_LENGTH);

      return {
        ...emptyRow(name, hasHung ? 'hung' : 'stopped', { word: 'Stopped', explanation: '', isHarmful: true }),
        problem,
      };
    }
    if (report.outcome === null) return statusRow('absent', `No ${type}`, `This code has no ${type} yet.`);
    const row = crdtRow(name, field.kind, crdtResultOf(type, edits, report.outcome, options), authorOf);
    if (!this.#isCurrent(currentField)) {
      const word = this.#isStopped ? 'Out of date' : 'Merging…';
      const verdict = this.#isStopped ? 'stale' : 'pending';
      const explanation = 'This lacks the latest edits.';
      return { ...row, verdict, word, affected: '', explanation, isHarmful: false, isKept: false };
    }
    if (report.outcome.converges) return row;
    const explanation =
      'This is one node’s result. A node that merges the same states in another order shows something else.';
    return {
      ...row,
      verdict: 'diverged',
      word: 'Nodes disagree',
      affected: '',
      explanation,
      isHarmful: true,
      isKept: false,
    };
  }

  #isCurrent({ id, edits }: ReplayedField): boolean {
    const replayedEdits = this.#reportsByFieldId.get(id)?.edits;
    return edits.length === replayedEdits?.length && edits.every((edit, nth) => edit === replayedEdits[nth]);
  }

  async #replayWhileEditsCome(): Promise<void> {
    this.#isReplaying = true;
    while (!this.#isStopped) {
      const outdatedFields = this.#fields.filter((field) => !this.#isCurrent(field));
      if (outdatedFields.length === 0) break;
      await this.#replay(outdatedFields);
      await new Promise((resume) => setTimeout(resume, REPLAY_PAUSE_MS));
    }
    this.#isReplaying = false;
  }

  async #replay(fields: readonly ReplayedField[]): Promise<void> {
    const unansweredFields = [...fields];
    const request = { kind: 'replay crdt', code: this.#code, fields } satisfies ReplayCrdtRequest;
    const sandbox = (this.#sandbox ??= new Sandbox());
    let busyReportCount = 0;
    // The sandbox reports on one field after the other. The callback returns true once it expects no more reports.
    await sandbox.run<ReplayReport>(request, replayReportSchema, (message) => {
      if ('isBusy' in message && ++busyReportCount <= MAX_BUSY_REPORTS) return false;
      const answer = 'isBusy' in message ? { problem: { message: NO_ANSWER_TEXT, file: null, line: null } } : message;
      const isFatal = 'problem' in answer;
      const report = isFatal ? { stopped: answer.problem } : answer;
      const newReports = unansweredFields
        .splice(0, isFatal ? Infinity : 1)
        .map((field) => [field.id, { ...field, report }] as const);
      this.#reportsByFieldId = new Map([...this.#reportsByFieldId, ...newReports]);
      this.#isStopped ||= isFatal;
      return unansweredFields.length === 0;
    });
    // The code may have left a timer running.
    sandbox.stop();
  }
}

/** Groups the edits by their field. Texts come last, because they take by far the longest to replay. */
function groupByField(edits: readonly Edit[]): ReplayedField[] {
  const fields = new Map<string, ReplayedField & { readonly edits: Edit[] }>();
  for (const edit of edits) {
    const id = fieldIdOf(edit.action);
    const type = CRDT_TYPES.find((type) => FIELD_KIND_BY_TYPE[type] === fieldKindOf(edit.action));
    if (type && !fields.has(id) && fields.size < MAX_FIELDS) fields.set(id, { id, type, edits: [] });
    fields.get(id)?.edits.push(edit);
  }
  return [...fields.values()].sort((a, b) => CRDT_TYPES.indexOf(a.type) - CRDT_TYPES.indexOf(b.type));
}
