import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { envelopeSchema } from '#client/platform/via-server/moving-connection.ts';
import { packetSchema } from '#client/platform/via-server/socket-connection.ts';
import { MAX_INCARNATION, MAX_VECTOR_ENTRIES } from '#src/node/clocks/event-clock.ts';
import { orderAnswerSchema } from '#src/room/control-plane.ts';
import { leadRequestSchema, roomChangeSchema, roomStateSchema } from '#src/room/room-schemas.ts';
import { remoteMessageSchema } from '#src/room/remote.ts';
import { nodeOrderSchema } from '#src/node/network/node-condition.ts';
import { broadcasts, MAX_PAYLOAD_BYTES } from '#src/protocols/gossip/broadcasts.ts';
import { membership } from '#src/protocols/membership/membership.ts';
import { overlayProtocol } from '#src/protocols/membership/overlay.ts';
import { boardProtocolOf } from '#src/protocols/board/board.ts';
import { logPartSchema, observerSyncSchema } from '#src/protocols/board/messages.ts';
import { MAX_PATH_LENGTH, MAX_VALUE_BYTES } from '#src/protocols/store/commands.ts';
import { gridRaft } from '#src/protocols/raft/grid/grid-raft.ts';
import { STORE_PROTOCOL } from '#src/protocols/store/store.ts';
import { timeSync } from '#src/protocols/timesync/time-sync.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import {
  endSchema,
  headSchema,
  activityAtSchema,
  boardTextSchema,
  summarySchema,
  TRACE_FILE_VERSION,
} from '#src/node/trace/file/trace-file.ts';
import { NODE_ID_LENGTH, NODE_ID_PATTERN, ROOM_CODE_LENGTH, ROOM_CODE_PATTERN } from '#src/node/vocabulary.ts';
import { encodeBody, encodeFrame, FRAME_VERSION, MAX_BODY_DEPTH, PROTOCOL_NAME_PATTERN } from '#src/node/wire/frame.ts';
import { encodeEventBatch } from '#src/node/wire/event-batch.ts';
import { MAX_JSON_DEPTH } from '#src/node/wire/schema.ts';
import { CHUNK_BYTES, splitIntoChunks, MAX_DATAGRAM_BYTES, MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { LINK_VERSION, linkMessageSchema } from '#src/node/wire/link-messages.ts';
import * as signaling from '#src/node/wire/signaling-messages.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { ONE_OF_EACH } from '../../../../support/traces/one-of-each.ts';

/** Constants that all schemas depend on. */
const vocabulary = [NODE_ID_PATTERN, ROOM_CODE_PATTERN, NODE_ID_LENGTH, ROOM_CODE_LENGTH];

/** A frame with every kind of field. Its bytes show the layout. */
const sampleFrame = encodeFrame(
  TEST_ROOM,
  {
    sender: testNodeId(1),
    incarnation: 300,
    protocol: 'sample',
    protocolVersion: 7,
    message: 70_000,
    lamport: 2 ** 40,
  },
  { ids: [testNodeId(2)], ticks: [2_000_000_001] },
  encodeBody({ text: 'x', list: [1, -1.5, null, true] }),
)!;

/** One event of every kind. */
const sampleBatch = encodeEventBatch(
  { sentAt: 1.5, level: 1, lost: 2, leftOut: new Map() },
  Object.values(ONE_OF_EACH).map((happening, i): TraceEvent => {
    const sequence = i + 1;
    const vector = { [testNodeId(0)]: sequence, [testNodeId(1)]: 5 };
    const stamp = { node: testNodeId(0), incarnation: 1, sequence, lamport: i, vector };
    return { ...stamp, at: 1, wallClockMs: 2, monotonic: 3, ...happening };
  }),
).bytes;

/** A frame so large that the stream cuts it into chunks. */
const sampleChunks = splitIntoChunks(new Uint8Array(2 * CHUNK_BYTES));

const formats: readonly [name: string, version: number, of: number, hash: string, unknown[]][] = [
  [
    ...(['frames', 3, FRAME_VERSION, '2602547122a19492'] as const),
    [
      [...sampleFrame],
      [CHUNK_BYTES, MAX_DATAGRAM_BYTES, MAX_FRAME_BYTES],
      [MAX_INCARNATION, MAX_VECTOR_ENTRIES, MAX_BODY_DEPTH, PROTOCOL_NAME_PATTERN],
    ],
  ],
  [
    ...(['links', 27, LINK_VERSION, '4e756b3f6cb9a04e'] as const),
    [
      linkMessageSchema,
      observerSyncSchema,
      packetSchema,
      envelopeSchema,
      [...sampleBatch],
      sampleChunks.map((chunk) => [...chunk.subarray(0, 9)]),
    ],
  ],
  [
    ...(['signaling', 62, signaling.SIGNALING_VERSION, '995df764634077e9'] as const),
    [
      Object.entries(signaling).filter(([name]) => name.endsWith('Schema')),
      [roomStateSchema, roomChangeSchema, leadRequestSchema, remoteMessageSchema, nodeOrderSchema, orderAnswerSchema],
    ],
  ],
  [
    ...(['trace files', 13, TRACE_FILE_VERSION, 'c1695f700e61efe8'] as const),
    [headSchema, eventSchema, summarySchema, activityAtSchema, boardTextSchema, logPartSchema, endSchema],
  ],
];

// The messages of a protocol don't depend on what it's built on.
const overlay = overlayProtocol({ classSize: () => 1, contacts: () => [], choose() {} }, () => false);
const board = boardProtocolOf([]);

type Spoken = Pick<typeof board, 'name' | 'version' | 'lane'> & { readonly schema: unknown };

/** Each with its version, its hash, and the limits that its schema depends on. */
const protocols: readonly [Spoken, version: number, hash: string, limits?: readonly number[]][] = [
  [membership, 6, '3e4d291824224c2e'],
  [STORE_PROTOCOL, 1, '62249c729bc613f0', [MAX_PATH_LENGTH, MAX_VALUE_BYTES]],
  [gridRaft, 4, '652933a9df2c00d3'],
  [broadcasts, 2, '25b7a651073d07e9', [MAX_PAYLOAD_BYTES, MAX_JSON_DEPTH]],
  [overlay, 2, '82c3d6bcb3b252dc'],
  [timeSync, 3, 'd4f7201c66a45dc2'],
  [board, 14, 'e48829aa1ff01b0a'],
];

function hashOf(says: readonly unknown[]): string {
  const text = JSON.stringify(described([vocabulary, ...says]));
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/**
 * What a valibot schema accepts, as plain data, which changes with any field, literal, limit or pattern. The
 * text of a function isn't reliable, so a check of our own is identified by its message: if you change the
 * check, change the message too.
 */
function described(value: unknown): unknown {
  if (value instanceof RegExp) return `/${value.source}/${value.flags}`;
  if (typeof value === 'function') return undefined;
  if (Array.isArray(value)) return value.map(described);
  if (typeof value !== 'object' || value === null) return value;
  const parts = Object.entries(value)
    .filter(([key]) => !LEFT_OUT.has(key))
    .map(([key, part]) => [key, described(part)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(parts);
}

/** How valibot runs and describes a schema, which doesn't affect what it accepts. */
const LEFT_OUT = new Set(['kind', 'async', 'reference', '~standard', '~run', 'expects']);

const ADVICE = 'The schema changed. Raise its version, then pin the new version and hash here.';

describe('WIRE-9 what is said on the wire changes only together with its version', () => {
  test.each(formats)('%s', (_name, version, is, hash, says) => {
    expect([is, hashOf(says)], ADVICE).toEqual([version, hash]);
  });

  for (const [protocol, version, hash, limits = []] of protocols)
    test(protocol.name, () => {
      const said = hashOf([protocol.schema, protocol.lane, ...limits]);
      expect([protocol.version, said], ADVICE).toEqual([version, hash]);
    });
});
