import { type Edit } from '#src/protocols/merge/edit.ts';
import { crdtResultOf } from '#src/workshop/projects/build-crdt/result.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import {
  type ReplayResult,
  type ReplayCrdtRequest,
  type ReplayReport,
  replayReportSchema,
} from '../../../../sandbox/crdt-requests.ts';
import { NO_ANSWER_TEXT } from '../../../../sandbox/requests.ts';
import { Sandbox } from '../../../../sandbox/sandbox.ts';
import type { AuthorOf } from '../../../../views/board/authors.ts';
import { crdtRow, emptyRow, type ResultRow, type RowVerdict } from '../../../../views/board/comparison/result-row.ts';

/** Every replay begins at the first edit. While the class writes, this pause leaves time for the rest of the page. */
const REPLAY_PAUSE_MS: Milliseconds = 1_000;

/** The sandbox reports once a second that it's busy. After this many reports, the code counts as too slow. */
const MAX_BUSY_REPORTS = 30;

/** Error messages are cut to this length, because the student's code can put anything in them. */
const MAX_MESSAGE_LENGTH = 160;

const TOO_SLOW_TEXT = 'It didn’t come back. It never ends, ran out of memory, or is too slow for this many edits.';

/** The student's CRDT that the teacher has chosen to run on the class's text. It's untrusted, so it runs in a sandbox. */
export class ShownCrdt {
  /** The sandbox's latest result, with the edits that it's about. */
  #replayed = $state.raw<{ readonly edits: readonly Edit[]; readonly result: ReplayResult } | null>(null);
  /** The edits that the other engines show now. */
  #edits = $state.raw<readonly Edit[]>([]);
  readonly #code: string;
  #sandbox: Sandbox | null = null;

  #isReplaying = false;
  /** Set by `stop`, and when the code hangs or throws. The code is never run again after that. */
  #isStopped = false;

  constructor(code: string) {
    this.#code = code;
  }

  /** @param edits all edits of the text, in causal order */
  setEdits(edits: readonly Edit[]): void {
    this.#edits = edits;
    if (!this.#isReplaying) void this.#replayWhileEditsCome();
  }

  stop(): void {
    this.#isStopped = true;
    this.#sandbox?.stop();
    this.#sandbox?.remove();
  }

  /** A row's `verdict` is a code, and its `word` is what the page shows for that. */
  rowOf(name: string, authorOf: AuthorOf): ResultRow {
    const statusRow = (verdict: RowVerdict, word: string, explanation: string) =>
      emptyRow(name, verdict, { word, explanation, isHarmful: false });
    if (!this.#replayed) return statusRow('pending', 'Merging…', '');
    const { edits, result } = this.#replayed;
    // The code has thrown, or the sandbox's watchdog has ended it, which is reported as `NO_ANSWER_TEXT`.
    if ('problem' in result) {
      const { line } = result.problem;
      const hasHung = result.problem.message === NO_ANSWER_TEXT;
      const message = hasHung ? TOO_SLOW_TEXT : result.problem.message;
      const problem = `${line === null ? '' : `Line ${line}: `}${message}`.slice(0, MAX_MESSAGE_LENGTH);

      return {
        ...emptyRow(name, hasHung ? 'hung' : 'stopped', { word: 'Stopped', explanation: '', isHarmful: true }),
        problem,
      };
    }
    if (result.outcome === null) return statusRow('absent', 'No text', 'This code has no text yet.');
    const row = crdtRow(name, 'text', crdtResultOf('text', edits, result.outcome, { shouldFold: false }), authorOf);
    if (!this.#isCurrent) return { ...row, ...statusRow('pending', 'Merging…', ''), versions: row.versions };
    if (result.outcome.converges) return row;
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

  get #isCurrent(): boolean {
    const replayedEdits = this.#replayed?.edits;
    return (
      this.#edits.length === replayedEdits?.length && this.#edits.every((edit, nth) => edit === replayedEdits[nth])
    );
  }

  async #replayWhileEditsCome(): Promise<void> {
    this.#isReplaying = true;
    while (!this.#isStopped && !this.#isCurrent) {
      await this.#replay(this.#edits);
      await new Promise((resume) => setTimeout(resume, REPLAY_PAUSE_MS));
    }
    this.#isReplaying = false;
  }

  async #replay(edits: readonly Edit[]): Promise<void> {
    const request = { kind: 'replay crdt', code: this.#code, edits } satisfies ReplayCrdtRequest;
    const sandbox = (this.#sandbox ??= new Sandbox());
    let busyReportCount = 0;
    // The callback returns true once it expects no more reports.
    await sandbox.run<ReplayReport>(request, replayReportSchema, (report) => {
      if ('isBusy' in report && ++busyReportCount <= MAX_BUSY_REPORTS) return false;
      const result = 'isBusy' in report ? { problem: { message: NO_ANSWER_TEXT, file: null, line: null } } : report;
      this.#replayed = { edits, result };
      this.#isStopped ||= 'problem' in result;
      return true;
    });
    // The code may have left a timer running.
    sandbox.stop();
  }
}
