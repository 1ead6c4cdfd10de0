import { untrack } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import type { EditorHelp } from './contracts.ts';
import { Editor } from './editor.ts';
import type { ProjectWorkbench } from '../project-workbench.svelte.ts';

/** The editor of a project's one file, and `netsplit.write` in the console, as on the labs' pages for writing. */
export class ProjectEditor {
  readonly bench: ProjectWorkbench;
  readonly help: EditorHelp;
  readonly #onTried: () => void;
  #editor: Editor | null = null;

  /** @param onTried called when an attempt is over */
  constructor(bench: ProjectWorkbench, help: EditorHelp, onTried: () => void) {
    this.bench = bench;
    this.help = help;
    this.#onTried = onTried;
  }

  readonly mount: Attachment<HTMLElement> = (host) => {
    const { bench, help } = this;
    const editor = new Editor(
      host,
      help,
      (text) => bench.write(text),
      () => void this.attempt(),
    );
    this.#editor = editor;
    // The editor mustn't be mounted anew whenever the code changes.
    untrack(() => this.scrollTo(0));
    const source = (code?: string): string => {
      if (code !== undefined) this.open(code);
      return bench.code;
    };
    const verdict = () => ({ passed: bench.passed, broken: bench.firstFinding, problem: bench.problem });
    Object.assign(window, { netsplit: { write: { source, try: () => this.attempt().then(verdict) } } });
    return () => editor.destroy();
  };

  /** Replaces the code. */
  readonly open = (code: string): void => {
    this.bench.write(code);
    this.scrollTo(0);
  };

  readonly attempt = async (): Promise<void> => {
    this.show(null, null);
    await this.bench.try();
    this.#onTried();
  };

  scrollTo(position: number): void {
    const { code, project } = this.bench;
    this.#editor?.open(code, project.file, position);
  }

  /** Highlights the line, or marks it with the error `message`. */
  show(line: number | null, message: string | null): void {
    this.#editor?.show(line, message);
  }
}
