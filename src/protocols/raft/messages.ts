import * as v from 'valibot';

/** What a log entry from another node, or from a student's Raft, has to look like. */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** `Entry` of `contract.ts`. */
export const entrySchema = v.object({
  term: count,
  command: v.object({
    client: v.string(),
    number: count,
    does: v.picklist(['get', 'put', 'append']),
    key: v.string(),
    value: v.string(),
  }),
});

/** The most log entries in one message. */
export const MAX_ENTRIES = 256;
