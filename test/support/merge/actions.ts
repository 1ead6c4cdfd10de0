import type { Atom, MergeEngine } from '#src/protocols/merge/engine.ts';
import type { FieldKind, Scalar } from '#src/protocols/merge/edit.ts';
import type { MergeClass } from './merge-class.ts';

/** Short names for edits. All of them are about the field 'k'. */

const key = 'k';
export const set = (value: Scalar) => ({ do: 'set', key, value }) as const;
export const plus = (by: number) => ({ do: 'increment', key, by }) as const;
export const add = (item: string) => ({ do: 'add', key, item }) as const;
export const remove = (item: string) => ({ do: 'remove', key, item }) as const;
export const type = (position: number, text: string) => ({ do: 'type', key, position, text }) as const;
export const erase = (position: number, count: number) => ({ do: 'erase', key, position, count }) as const;
export const insert = (position: number, item: string) => ({ do: 'insert', key, position, item }) as const;
export const drop = (position: number) => ({ do: 'drop', key, position }) as const;
export const move = (from: number, to: number) => ({ do: 'move', key, from, to }) as const;

export const seen = ({ members }: MergeClass, kind: FieldKind) =>
  members.map(({ engine }) => engine.value()[kind].get(key));

/** The atoms of the field 'k'. '1.2#0' is the first atom of the second edit of member 1. */
export function atoms(engine: MergeEngine, kind: FieldKind): string[] {
  const field = engine.fields().find((each) => each.kind === kind && each.key === key);
  return (field?.atoms ?? []).map(nameOf);
}

function nameOf({ edit, index }: Atom): string {
  const [node, , number] = edit.split('/');
  return `${Number(node!.slice(1))}.${number}#${index}`;
}
