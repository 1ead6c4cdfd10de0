import { untrack } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import type { EditorHelp } from './contracts.ts';
import { Editor } from './editor.ts';

interface Project {
  readonly file: string;
  readonly help: EditorHelp;
  readonly bench: { readonly code: string; write(code: string): void; try(): Promise<void> };
  /** Called when an attempt is over. */
  readonly ontried: () => void;
  /** What `netsplit.write.try()` returns in the console. */
  readonly verdict: () => object;
}

/** The editor of a project's one file, and `netsplit.write` in the console, as on the labs' pages for writing. */
export class ProjectEditor {
  readonly #project: Project;
  #editor: Editor | null = null;

  constructor(project: Project) {
    this.#project = project;
  }

  readonly mount: Attachment<HTMLElement> = (host) => {
    const { bench, help, verdict } = this.#project;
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
    Object.assign(window, { netsplit: { write: { source, try: () => this.attempt().then(verdict) } } });
    return () => editor.destroy();
  };

  /** Replaces the code. */
  readonly open = (code: string): void => {
    this.#project.bench.write(code);
    this.scrollTo(0);
  };

  readonly attempt = async (): Promise<void> => {
    this.show(null, null);
    await this.#project.bench.try();
    this.#project.ontried();
  };

  scrollTo(position: number): void {
    const { bench, file } = this.#project;
    this.#editor?.open(bench.code, file, position);
  }

  /** Highlights the line, or marks it with the error `message`. */
  show(line: number | null, message: string | null): void {
    this.#editor?.show(line, message);
  }
}
