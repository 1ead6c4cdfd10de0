import wasm from '@automerge/automerge/automerge.wasm?url';
import * as automerge from '@automerge/automerge/slim';
import type * as Y from 'yjs';

/** A list in Yjs, and the same one in bare Automerge. Each item carries its change, so Automerge needs no network. */

interface Item {
  readonly name: string;
  readonly change: Uint8Array;
}

const SHOWN_ITEMS = 8;

export async function openList(doc: Y.Doc) {
  await automerge.initializeWasm(wasm);
  // All tabs make the same first change, as Automerge's manual advises.
  const first = automerge.change(automerge.init<{ names: string[] }>({ actor: '00' }), { time: 0 }, (draft) => {
    draft.names = [];
  });
  let merged = automerge.clone(first);
  const items = doc.getArray<Item>('things');
  const lineOf = (name: string) => Object.assign(document.createElement('li'), { textContent: name });
  items.observe(({ delta }, { local }) => {
    const changes = delta.flatMap(({ insert = [] }) => (insert as Item[]).map(({ change }) => change));
    if (!local) [merged] = automerge.applyChanges(merged, changes);
    document.querySelector('ol')!.replaceChildren(...merged.names.slice(-SHOWN_ITEMS).map(lineOf));
  });
  return {
    add(name: string): void {
      merged = automerge.change(merged, ({ names }) => void names.push(name));
      items.push([{ name, change: automerge.getLastLocalChange(merged)! }]);
    },
    count: () => merged.names.length,
  };
}
