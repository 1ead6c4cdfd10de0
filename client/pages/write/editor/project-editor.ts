import { untrack } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import type { EditorHelp } from './editor-help.ts';
import { Editor } from './editor.ts';
import type { ProjectWorkbench } from '../project-workbench.svelte.ts';

/**
 * The editor of a project's only file (‘Build Raft’ or ‘Build a CRDT’). The workbench holds the code and its test
 * results. Mounting the editor also adds `netsplit.write` to the browser's console: see docs/console.md.
 */
export class ProjectEditor {
  readonly workbench: ProjectWorkbench;
  readonly help: EditorHelp;
  readonly #onAttemptEnd: () => void;
  #editor: Editor | null = null;

  /** @param onAttemptEnd called when a test of the code is over */
  constructor(workbench: ProjectWorkbench, help: EditorHelp, onAttemptEnd: () => void) {
    this.workbench = workbench;
    this.help = help;
    this.#onAttemptEnd = onAttemptEnd;
  }

  readonly mount: Attachment<HTMLElement> = (container) => {
    const { workbench, help } = this;
    const editor = new Editor(
      container,
      help,
      (text) => workbench.setCode(text),
      () => void this.tryCode(),
    );
    this.#editor = editor;
    // The editor mustn't be mounted anew whenever the code changes.
    untrack(() => this.scrollTo(0));
    const source = (code?: string): string => {
      if (code !== undefined) this.replaceCode(code);
      return workbench.code;
    };
    // How many steps have passed, what went wrong in the first that failed, and any error that stopped the whole file.
    const verdict = () => ({
      passed: workbench.passedCount,
      broken: workbench.firstFailure,
      problem: workbench.problem,
    });
    Object.assign(window, { netsplit: { write: { source, try: () => this.tryCode().then(verdict) } } });
    return () => editor.destroy();
  };

  readonly replaceCode = (code: string): void => {
    this.workbench.setCode(code);
    this.scrollTo(0);
  };

  readonly tryCode = async (): Promise<void> => {
    this.markLine(null, null);
    await this.workbench.try();
    this.#onAttemptEnd();
  };

  /** Shows the workbench's current code in the editor, with the cursor at the character offset `position`. */
  scrollTo(position: number): void {
    const { code, project } = this.workbench;
    this.#editor?.open(code, project.file, position);
  }

  /** Highlights the line, or marks it with the error `message`. */
  markLine(line: number | null, message: string | null): void {
    this.#editor?.markLine(line, message);
  }
}
