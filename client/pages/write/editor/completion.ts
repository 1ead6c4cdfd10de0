import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { MemberDoc } from './type-declarations.ts';
import type { EditorHelp } from './editor-help.ts';

/**
 * Matches `host`, `this.host` or `this.#host` before the cursor. It captures the chain of members after it, such as
 * `.tree`, and the beginning of a name after the last dot.
 */
const HOST_CHAIN_PATTERN = /(?:^|[^\w$.#]|\.\.\.)(?:this\.#?)?host((?:\s*[?!]?\.[\w$]+)*)\s*[?!]?\.([\w$]*)$/;

/** How far back from the cursor to look for a chain such as `host.tree.`. */
const MAX_CHAIN_LENGTH = 200;

const COMMENT_AND_STRING_NODES = ['LineComment', 'BlockComment', 'String', 'TemplateString'];

/**
 * A CodeMirror source that completes the members of `host`, through which a student's code reaches its node.
 * CodeMirror's own sources add keywords and local names.
 */
export const hostCompletion =
  (hostMembers: EditorHelp['hostMembers']): CompletionSource =>
  ({ state, pos }) => {
    if (COMMENT_AND_STRING_NODES.includes(syntaxTree(state).resolveInner(pos, -1).name)) return null;
    const [, chain, prefix] = HOST_CHAIN_PATTERN.exec(state.sliceDoc(Math.max(0, pos - MAX_CHAIN_LENGTH), pos)) ?? [];
    if (chain === undefined || prefix === undefined) return null;
    const options = hostMembers(chain.match(/[\w$]+/g) ?? []).map(completionOf);
    return { from: pos - prefix.length, options, validFor: /^[\w$]*$/ };
  };

function completionOf(member: MemberDoc): Completion {
  const { name, signature, isMethod } = member;
  return {
    label: name,
    detail: signature.slice(name.length),
    type: isMethod ? 'method' : 'property',
    info: () => infoOf(member),
  };
}

/** The tooltip of a completion: the member's comment, and its whole signature, which the list may have cut short. */
function infoOf({ signature, doc }: MemberDoc): HTMLElement {
  const element = (tag: string, textContent = '') => Object.assign(document.createElement(tag), { textContent });
  const [info, sentences] = [element('div'), element('p')];
  // Every second part was between backticks, so it's code.
  sentences.append(...doc.split('`').map((part, nth) => (nth % 2 === 1 ? element('code', part) : part)));
  info.append(...(doc === '' ? [] : [sentences]), element('code', signature));
  return info;
}
