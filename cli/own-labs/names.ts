import * as v from 'valibot';
import { LABS } from '#src/course/contents.ts';
import { OWN_QUESTION } from '#src/room/activity/activity.ts';
import { labNameSchema } from '#src/room/activity/activity-schema.ts';
import { VOTES } from '#src/lesson/lab-kit/votes.ts';

/** A lab's name is also that of its protocol, of its page in the handbook, and of a scenario of `netsplit sim`. */
const RESERVED_NAMES = [
  ...'board gossip grid-raft lock membership overlay timesync'.split(' '),
  ...'glossary live term the-shared-board'.split(' '),
  ...'board-automerge board-yjs causal class models raft store'.split(' '),
];

/** Why a lecturer's lab can't have this name. Null if it can. */
export function problemWithName(name: string): string | null {
  if (!v.is(labNameSchema, name))
    return `‘${name}’ can’t be a lab’s name. Use up to 40 small letters and hyphens, as in ‘ring-election’.`;
  const isTaken = [...LABS.map((lab) => lab.name), OWN_QUESTION, VOTES, ...RESERVED_NAMES].includes(name);
  return isTaken ? `Netsplit already uses the name ‘${name}’. Give the folder another, such as ‘my-${name}’.` : null;
}
