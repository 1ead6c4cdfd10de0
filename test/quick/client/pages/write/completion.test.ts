import { CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { javascript } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { NON_PROTOCOL_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import { hostCompletion } from '#client/pages/write/editor/completion.ts';
import { crdtHelp, type EditorHelp, labHelp, raftHelp } from '#client/pages/write/editor/editor-help.ts';

const raft = raftHelp();

/** What the editor offers at the end of this code. */
function completionsOf({ hostMembers }: EditorHelp, doc: string): CompletionResult | null {
  const state = EditorState.create({ doc, extensions: javascript({ typescript: true }) });
  return hostCompletion(hostMembers)(new CompletionContext(state, doc.length, false)) as CompletionResult | null;
}

const offered = (help: EditorHelp, doc: string) => completionsOf(help, doc)?.options.map(({ label }) => label) ?? [];

async function opened(lab: string) {
  const texts = [...(await sourcesOf(lab))].flatMap(([file, text]) => (NON_PROTOCOL_FILES.includes(file) ? [] : text));
  return labHelp(() => texts);
}

test.each(['host.', 'this.host.', 'this.#host.', 'f(host?.', '[...host.', 'host\n  .', '`${host.'])(
  'after %j, Build Raft offers the members of its host',
  (code) => {
    expect(offered(raft, code).join(' ')).toBe(
      'self group others random monotonic after persisted persist ask callUntil report',
    );
  },
);

test.each(['ghost.', 'other.host.', '// host.', "'host.", 'host', 'host.random.', 'host.nothing.'])(
  'after %j, it offers nothing',
  (code) => expect(offered(raft, code)).toEqual([]),
);

test('a completion replaces what has been typed, and has the signature and the comment of the contract', () => {
  expect(completionsOf(raft, 'host.persisted.vo')).toMatchObject({
    from: 'host.persisted.'.length,
    options: [{ label: 'term' }, { label: 'votedFor', detail: ': NodeId | null' }, { label: 'log' }],
  });
  const ask = raft.hostMembers([]).find(({ name }) => name === 'ask');
  expect(ask).toMatchObject({
    signature:
      "ask<M extends 'vote' | 'append'>(to: NodeId, type: M, question: Messages[M][0], " +
      'onAnswer: (answer: Messages[M][1]) => void): void',
    isMethod: true,
  });
  expect(ask!.doc).toMatchInlineSnapshot(
    `"Asks one node once. That may be this one. Its answer may come late, or never. In class, an \`append\` with more than 256 entries is lost."`,
  );
});

test('a lab’s host only has the services that the lab uses, and no private members of them', async () => {
  const [plain, both] = [await opened('did-it-arrive'), await opened('the-last-seat')];
  const usual = offered(plain, 'host.');
  expect(offered(both, 'host.').filter((name) => !usual.includes(name))).toEqual(['board', 'tree']);
  expect(offered(both, 'host.tree.')).toEqual(['create', 'remove', 'look', 'watch']);
  expect(offered(both, 'host.board.')).toContain('edit');
  expect(offered(both, 'host.board.')).not.toContain('signOwnEdits');
});

test('it follows a student’s changes to the lab’s types, even if they are circular or unfinished', () => {
  const saved = (text: string) =>
    offered(
      labHelp(() => [text]),
      'host.persisted.',
    );
  expect(saved('type LabTypes = { persisted: Mine }; interface Mine { votes: number }')).toEqual(['votes']);
  expect(saved('type LabTypes = { persisted: Mine }; type Mine = Mine & Mine')).toEqual([]);
  expect(saved('type LabTypes = { persisted: Partial<')).toEqual([]);
});

test('each editor has its contract to read, the most important part first', async () => {
  const lab = await opened('sleeping-holder');
  const namesIn = (help: EditorHelp) => help.reference().map(({ name }) => name);
  expect(namesIn(raft).slice(0, 3)).toEqual(['Host', 'Player', 'Messages']);
  expect(namesIn(lab)).toEqual(expect.arrayContaining(['LabHost', 'tree', 'Player', 'LabProtocol']));
  const [crdt] = crdtHelp().reference();
  expect(crdt!.doc).toMatchInlineSnapshot(
    `"Four pure functions on plain JSON. Every node has a state of its own. Now and then it sends its whole state to another node. Such a message may be lost, come late, or come twice."`,
  );
  expect(crdt!.members.map(({ name }) => name)).toEqual(['start', 'edit', 'merge', 'value']);
});
