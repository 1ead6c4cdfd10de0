import * as v from 'valibot';
import { boardSceneSchema } from '#src/room/board-scene-schema.ts';
import { lessonSchema } from '#src/room/lesson/lesson-schema.ts';
import { nodeOrderSchema } from '#src/node/network/node-condition.ts';
import { networkChangeSchema } from '#src/room/room-schemas.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import {
  enterSchema,
  presentSchema,
  type Relay,
  relaySchema,
  removeSchema,
  settingsSchema,
  type Signal,
  unplugSchema,
} from '#src/node/wire/signaling-messages.ts';
import { type AnyReply, contain, mayWork, type ServerContext, refuse } from './server-context.ts';
import { charge, COSTS, RULES_UNIT, SIGNAL_UNIT, WORK } from '../limits/limits.ts';
import { enter, leave, present } from './join.ts';
import type { Room } from '../rooms/room.ts';
import type { TabSocket } from './tabs.ts';
import { act, end, network, remove, settings } from './teaching.ts';
import { unplug } from './unplug.ts';
import { memorySizeOf } from '../rooms/memory-size.ts';

/**
 * Checks and handles the arguments of one event, or returns what is wrong with them. A reply must be the last argument.
 */
type Reader = (context: ServerContext, socket: TabSocket, args: readonly unknown[]) => Rejection | undefined;

interface Rejection {
  readonly code: RefusalCode;
  readonly message?: string;
}
const MALFORMED: Rejection = { code: 'bad-message' };
const OTHER_VERSION: Rejection = {
  code: 'bad-message',
  message: 'This page is from another version of Netsplit than the server. Reload it.',
};

/** Loose, because the other choices have been checked already. */
const trustedChoicesSchema = v.looseObject({
  lesson: v.nullish(lessonSchema),
  boardScene: v.nullish(boardSceneSchema),
});

/** Tabs trust the lesson and the board's scene, so they're checked here. */
const checkedChangeSchema = v.pipe(
  networkChangeSchema,
  v.rawTransform(({ dataset: { value: change }, addIssue, NEVER }) => {
    if (change.do !== 'choose') return change;
    const result = v.safeParse(trustedChoicesSchema, change.choices, { abortEarly: true });
    if (result.success) return { ...change, choices: { ...change.choices, ...result.output } };
    addIssue({ message: result.issues[0].message });
    return NEVER;
  }),
);

/** Every event except `signal`. A Map, because the names come from outside. */
const readers = new Map<unknown, Reader>([
  ['enter', withPayload(enterSchema, enter, rejectionOfEntry)],
  ['present', withPayload(presentSchema, present)],
  ['unplug', withPayload(unplugSchema, unplug)],
  ['settings', withPayload(settingsSchema, settings)],
  ['remove', withPayload(removeSchema, remove)],
  ['network', withPayload(checkedChangeSchema, network, rejectionOfOrder)],
  ['act', withPayload(nodeOrderSchema, act, rejectionOfOrder)],
  [
    'end',
    (context, socket, args) => {
      const [reply] = args;
      if (!isReply(reply)) return MALFORMED;
      end(context, socket, undefined, reply);
      return undefined;
    },
  ],
  [
    'leave',
    (context, socket, args) => {
      if (args.length > 0) return MALFORMED;
      leave(context, socket);
      return undefined;
    },
  ],
]);

function withPayload<Payload>(
  schema: v.GenericSchema<unknown, Payload>,
  act: (context: ServerContext, socket: TabSocket, payload: Payload, reply: AnyReply) => void | Promise<void>,
  wrong: (issue: v.BaseIssue<unknown>) => Rejection = () => MALFORMED,
): Reader {
  return (context, socket, args) => {
    const [payload, reply] = args;
    if (!isReply(reply)) return MALFORMED;
    const result = v.safeParse(schema, payload, { abortEarly: true });
    if (!result.success) return wrong(result.issues[0]);
    contain(context, socket, () => act(context, socket, result.output, reply));
    return undefined;
  };
}

function rejectionOfEntry(issue: v.BaseIssue<unknown>): Rejection {
  return v.getDotPath(issue) === 'version' ? OTHER_VERSION : MALFORMED;
}

function rejectionOfOrder(issue: v.BaseIssue<unknown>): Rejection {
  return issue.type === 'variant' ? MALFORMED : refusalOf(issue);
}

function isReply(value: unknown): value is AnyReply {
  return typeof value === 'function';
}

export function receive(context: ServerContext, socket: TabSocket, event: unknown, args: readonly unknown[]): void {
  // The rest of a batch whose first message got the socket disconnected.
  if (!socket.connected) return;
  context.counters.messages++;
  contain(context, socket, () => handle(context, socket, event, args));
}

function handle(context: ServerContext, socket: TabSocket, event: unknown, args: readonly unknown[]): void {
  if (event === 'signal' && args.length === 1) {
    const read = readRelay(args[0]);
    const isBad = typeof read === 'string';
    if (!pay(context, socket, isBad ? COSTS.bad : signalCost(read.signal))) return;
    if (isBad) refuse(context, socket, read);
    else relay(context, socket, read);
    return;
  }
  const last = args.at(-1);
  const reply = isReply(last) ? last : undefined;
  const reader = readers.get(event);
  if (!pay(context, socket, reader ? COSTS.told * sizeOf(socket, event, args) : COSTS.bad, reply)) return;
  const { place } = socket.data;
  // Entering pays by itself, once it has found its room. Leaving is never refused.
  if (reader && place && event !== 'enter' && event !== 'leave') {
    const { room } = place.replica;
    if (!mayWork(context, socket, place.holder, room, extraWorkOf(event, args[0], room)))
      return refuse(context, socket, 'too-fast', reply);
  }
  const wrong = reader ? reader(context, socket, args) : MALFORMED;
  if (wrong) refuse(context, socket, wrong.code, reply, wrong.message);
}

/**
 * How many messages an event counts as. Every tab gets the room's whole state, so thousands of link rules count as
 * several.
 */
function sizeOf(socket: TabSocket, event: unknown, [change]: readonly unknown[]): number {
  if (event !== 'network') return 1;
  const ruleCount = socket.data.place?.replica.room.network.rules.length ?? 0;
  const { rules } = (change ?? {}) as { readonly rules?: unknown };
  return 1 + Math.floor((ruleCount + (Array.isArray(rules) ? rules.length : 0)) / RULES_UNIT);
}

/**
 * What an event costs beyond a plain change, in the units of WORK. A new state goes to every tab, and so does each
 * removed id.
 */
function extraWorkOf(event: unknown, payload: unknown, { seatCount, weight }: Room): number {
  if (event === 'remove') {
    const { ids } = (payload ?? {}) as { readonly ids?: unknown };
    return Array.isArray(ids) ? ids.length * seatCount * WORK.message : 0;
  }
  if (event !== 'network' && event !== 'unplug') return 0;
  const added = memorySizeOf(payload);
  return added * WORK.documentByte + (weight + added) * seatCount * WORK.sentByte;
}

/** A tab that sends too fast is refused. If it continues, it's disconnected. */
function pay(context: ServerContext, socket: TabSocket, cost: number, reply?: AnyReply): boolean {
  const outcome = charge(socket.data.tokens, cost, context.clock());
  if (outcome === 'granted') return true;
  refuse(context, socket, 'too-fast', reply);
  if (outcome === 'abused') {
    context.counters.abusersCut++;
    context.tabs.cut(socket);
  }
  return false;
}

const FIRST_ISSUE = { abortEarly: true } as const;

function readRelay(payload: unknown): Relay | 'bad-message' | 'too-large' {
  const result = v.safeParse(relaySchema, payload, FIRST_ISSUE);
  if (result.success) return result.output;
  return result.issues[0].type === 'max_length' ? 'too-large' : 'bad-message';
}

function signalCost(signal: Signal): number {
  if (signal.type !== 'offer' && signal.type !== 'answer') return COSTS.signal;
  return COSTS.signal * (1 + Math.floor(signal.sdp.length / SIGNAL_UNIT));
}

/**
 * Forwards a WebRTC signal, which is the server's busiest path. Signals of outdated attempts are dropped here, unless
 * the receiver is on another server. Then the tab drops them.
 */
function relay(context: ServerContext, socket: TabSocket, { to, nonce, signal, from }: Relay): void {
  const place = socket.data.place;
  if (!place) return refuse(context, socket, 'not-entered');
  const { replica, id } = place;
  if (from !== undefined && from !== id) return refuse(context, socket, 'not-you');
  const session = to === id ? null : replica.room.seat(to)?.session;
  const target = session && context.tabs.find(session.socket);
  if (!session || (session.server === context.store.server && !target)) return refuse(context, socket, 'unknown-node');
  if (replica.isCut(id, to)) return refuse(context, socket, 'link-cut');
  const forwarded = { from: id, nonce, signal };
  if (!target) context.tabs.sendToOtherServer(session.socket, ['signal', forwarded]);
  else if (replica.attempts.isCurrent(id, to, nonce, signal.type)) target.emit('signal', forwarded);
  else return refuse(context, socket, 'stale-nonce');
  context.counters.signalsRelayed++;
}
