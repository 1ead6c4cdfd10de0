import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { EditorState, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  drawSelection,
  EditorView,
  highlightActiveLine,
  keymap,
  lineNumbers,
  tooltips,
} from '@codemirror/view';
import { CODE_COLOURS } from '../../../views/code/colours.ts';
import { copyBlockedStyles } from './blocked-styles.ts';
import { hostCompletion } from './completion.ts';
import type { EditorHelp } from './editor-help.ts';

/** The code editor: CodeMirror in a shadow root, where the page's Content-Security-Policy allows its styles. */

const colours = HighlightStyle.define(CODE_COLOURS);

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--text)', background: 'var(--surface-raised)', fontSize: '0.9375rem' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.55' },
  '.cm-gutters': { background: 'none', color: 'var(--text-muted)', border: 'none' },
  '.cm-activeLine': { background: 'var(--surface-sunken)' },
  '.cm-cursor': { borderLeftColor: 'var(--text)', borderLeftWidth: '2px' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'var(--selection)',
  },
  '.cm-highlightedLine': {
    background: 'color-mix(in srgb, var(--accent) 22%, transparent)',
    boxShadow: 'inset 3px 0 var(--accent)',
  },
  '.cm-tooltip': {
    background: 'var(--surface-raised)',
    color: 'var(--text)',
    border: '1px solid var(--border-strong)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)', maxWidth: 'min(24rem, 80vw)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'max(2px, var(--min-control-size) / 5) 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--text)', color: 'var(--surface)' },
  '.cm-completionLabel': { fontWeight: '700' },
  '.cm-completionDetail': { marginLeft: '0', fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': { padding: '8px 12px', whiteSpace: 'normal' },
  '.cm-completionInfo code': { fontFamily: 'var(--font-mono)', fontSize: '0.9em' },
  '.cm-completionInfo p': { margin: '0 0 6px' },
  // If a completion's info has no room beside the list, it goes below it. This overrides CodeMirror's inline styles.
  '.cm-tooltip.cm-completionInfo:is(.cm-completionInfo-left-narrow, .cm-completionInfo-right-narrow)': {
    inset: '100% -1px auto !important',
    width: 'auto',
    maxWidth: 'none !important',
  },
  // If the list is above the cursor, the info goes above the list, so that it doesn't cover what is being typed.
  '.cm-tooltip-above .cm-tooltip.cm-completionInfo:is(.cm-completionInfo-left-narrow, .cm-completionInfo-right-narrow)':
    { inset: 'auto -1px 100% !important' },
});

/** Highlights the line with this number, or none. */
const setHighlight = StateEffect.define<number | null>();
const highlightField = StateField.define({
  create: () => Decoration.none,
  update: (marks, { effects, changes, state }) => {
    for (const effect of effects)
      if (effect.is(setHighlight))
        return effect.value === null
          ? Decoration.none
          : Decoration.set(Decoration.line({ class: 'cm-highlightedLine' }).range(state.doc.line(effect.value).from));
    return marks.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

export class Editor {
  readonly #view: EditorView;
  readonly #help: EditorHelp;
  readonly #onChange: (text: string) => void;
  readonly #onTry: () => void;

  /**
   * @param help gives the completions for `host`, through which a student's code reaches its node
   * @param onTry called when the student presses Ctrl+Enter to test the code
   */
  constructor(container: HTMLElement, help: EditorHelp, onChange: (text: string) => void, onTry: () => void) {
    const root = container.shadowRoot ?? container.attachShadow({ mode: 'open' });
    this.#help = help;
    this.#onChange = onChange;
    this.#onTry = onTry;
    this.#view = new EditorView({ root, parent: root, state: this.#stateOf('') });
    copyBlockedStyles(root);
  }

  /** Shows `text` and scrolls to `position`. Another text starts a new undo history. `label` is for screen readers. */
  open(text: string, label: string, position: number): void {
    if (text !== this.#view.state.doc.toString()) this.#view.setState(this.#stateOf(text));
    const effects = EditorView.scrollIntoView(position, { y: 'start' });
    this.#view.dispatch({ selection: { anchor: position }, effects });
    this.#view.contentDOM.setAttribute('aria-label', label);
  }

  /** Highlights the line, or marks it with the error `message`. */
  markLine(line: number | null, message: string | null): void {
    const { state } = this.#view;
    const docLine = line !== null && line <= state.doc.lines ? state.doc.line(line) : null;
    const problems =
      docLine && message !== null ? [{ from: docLine.from, to: docLine.to, severity: 'error' as const, message }] : [];
    this.#view.dispatch(setDiagnostics(state, problems));
    const effects: StateEffect<unknown>[] = [setHighlight.of(docLine && message === null ? docLine.number : null)];
    if (docLine) effects.push(EditorView.scrollIntoView(docLine.from, { y: 'center' }));
    this.#view.dispatch({ effects });
  }

  destroy(): void {
    this.#view.destroy();
  }

  #stateOf(doc: string): EditorState {
    const tryCode = () => {
      this.#onTry();
      return true;
    };
    return EditorState.create({
      doc,
      extensions: [
        // Tab takes a completion if one is offered, and otherwise indents. After Escape, Tab leaves the editor.
        keymap.of([
          { key: 'Mod-Enter', run: tryCode },
          { key: 'Tab', run: acceptCompletion },
          ...defaultKeymap,
          ...historyKeymap,
          indentWithTab,
        ]),
        lineNumbers(),
        history(),
        drawSelection(),
        highlightActiveLine(),
        lintGutter(),
        highlightField,
        indentOnInput(),
        bracketMatching(),
        javascript({ typescript: true }),
        javascriptLanguage.data.of({ autocomplete: hostCompletion(this.#help.hostMembers) }),
        autocompletion({ icons: false }),
        // Large windows zoom the page, which CodeMirror only handles with absolute tooltips. Those are clipped at the
        // editor's edge, so they must stay inside it.
        tooltips({ position: 'absolute', tooltipSpace: ({ scrollDOM }) => scrollDOM.getBoundingClientRect() }),
        syntaxHighlighting(colours),
        theme,
        EditorView.lineWrapping,
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) this.#onChange(state.doc.toString());
        }),
      ],
    });
  }
}
