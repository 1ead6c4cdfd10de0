import type { Hidden } from '#src/room/hidden.ts';
import { hasHiddenName } from '#src/room/hidden-text.ts';

/** A student's Raft is known by its file's name, unless the teacher has hidden that name. */
export const raftAuthorOf = (hidden: Hidden, { by }: { readonly by: string }): string =>
  hasHiddenName(hidden, by) ? 'a student' : by;
