import * as v from 'valibot';
import { MAX_ROOM_CAPACITY } from '../node/room-size.ts';
import { MAX_NAME_LENGTH } from '../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import type { Hidden } from './hidden.ts';
import { integerInRange } from '../node/network/link-rule-schema.ts';
import {
  CHOICE_TIMES,
  MAX_ACTIVE_VIEW,
  MAX_EDITION,
  MAX_HIDDEN,
  MAX_HIDDEN_LENGTH,
  MAX_RAFT_CODE,
  type ProtocolOptions,
  type SomeOptions,
} from './protocol-options.ts';

/**
 * Checks the options that a teacher sets, which `protocol-options.ts` explains. A student's tab trusts the server, so it
 * doesn't download this file.
 */

const hiddenList = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(
    v.array(item),
    v.maxLength(MAX_HIDDEN, `a room hides ${MAX_HIDDEN} phrases at most: hide all of their author’s`),
  );

const phrasesSchema = hiddenList(
  v.strictObject({ by: nodeIdSchema, text: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_HIDDEN_LENGTH)) }),
);

const hiddenSchema: v.GenericSchema<Hidden> = v.strictObject({
  authors: hiddenList(nodeIdSchema),
  names: phrasesSchema,
  words: phrasesSchema,
});

const optionsSchema = v.strictObject({
  fullMeshUpTo: integerInRange('fullMeshUpTo', 0, MAX_ROOM_CAPACITY),
  activeView: integerInRange('activeView', 1, MAX_ACTIVE_VIEW),
  inTeams: v.boolean('inTeams must be true or false'),
  choiceTime: v.picklist(CHOICE_TIMES, `choiceTime must be one of ${CHOICE_TIMES.join(', ')}`),
  raft: v.nullable(
    v.strictObject({
      by: v.pipe(v.string('raft.by must be a name'), v.maxLength(MAX_NAME_LENGTH)),
      code: v.pipe(v.string('raft.code must be a text'), v.maxLength(MAX_RAFT_CODE, 'raft.code is too long')),
    }),
  ),
  studentsMayUnplug: v.boolean('studentsMayUnplug must be true or false'),
  boardEdition: integerInRange('boardEdition', 0, MAX_EDITION),
  hidden: hiddenSchema,
});

export const protocolOptionsSchema: v.GenericSchema<unknown, ProtocolOptions> = optionsSchema;
export const someOptionsSchema: v.GenericSchema<unknown, SomeOptions> = v.partial(optionsSchema);
