import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { Member } from './contract.ts';
import type { EditorHelp } from './contracts.ts';

/** `host`, `this.host` or `this.#host`, then the members that lead on from it, a dot, and what has been typed since. */
const AFTER_HOST = /(?:^|[^\w$.#]|\.\.\.)(?:this\.#?)?host((?:\s*[?!]?\.[\w$]+)*)\s*[?!]?\.([\w$]*)$/;

/** How far back from the cursor to look for a chain such as `host.tree.`. */
const MAX_CHAIN_LETTERS = 200;

const NON_CODE_NODES = ['LineComment', 'BlockComment', 'String', 'TemplateString'];

/** Completes the members of `host`. The language's own sources add keywords and local names. */
export const hostCompletion =
  (hostMembers: EditorHelp['hostMembers']): CompletionSource =>
  ({ state, pos }) => {
    if (NON_CODE_NODES.includes(syntaxTree(state).resolveInner(pos, -1).name)) return null;
    const [, chain, typed] = AFTER_HOST.exec(state.sliceDoc(Math.max(0, pos - MAX_CHAIN_LETTERS), pos)) ?? [];
    if (chain === undefined || typed === undefined) return null;
    const options = hostMembers(chain.match(/[\w$]+/g) ?? []).map(completionOf);
    return { from: pos - typed.length, options, validFor: /^[\w$]*$/ };
  };

function completionOf(member: Member): Completion {
  const { name, signature, isMethod } = member;
  return {
    label: name,
    detail: signature.slice(name.length),
    type: isMethod ? 'method' : 'property',
    info: () => infoOf(member),
  };
}

/** The comment, and the whole signature, which the list may have cut short. */
function infoOf({ signature, doc }: Member): HTMLElement {
  const element = (tag: string, textContent = '') => Object.assign(document.createElement(tag), { textContent });
  const [info, sentences] = [element('div'), element('p')];
  sentences.append(...doc.split('`').map((part, nth) => (nth % 2 === 1 ? element('code', part) : part)));
  info.append(...(doc === '' ? [] : [sentences]), element('code', signature));
  return info;
}
