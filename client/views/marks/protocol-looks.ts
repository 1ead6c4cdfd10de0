/** The name and the colour that a protocol's messages have in pictures and their legends. */
export interface ProtocolLook {
  readonly name: string;
  /** A token from `ui/tokens.css` with a contrast of at least 3:1 on every background. */
  readonly color: string;
}

/** By the protocol's id, in the order of the legend. The names say what it sends. Add a line for a new protocol. */
const LOOKS: ReadonlyMap<string, ProtocolLook> = new Map([
  ['gossip', { name: 'broadcasts', color: 'var(--hue-blue)' }],
  ['election', { name: 'elections', color: 'var(--hue-amber)' }],
  ['grid-raft', { name: 'the live class’s election', color: 'var(--hue-amber)' }],
  ['board', { name: 'board', color: 'var(--text)' }],
  ['membership', { name: 'heartbeats', color: 'var(--hue-green)' }],
  // Keeps each node's partial view: its few neighbours in a large class.
  ['overlay', { name: 'views', color: 'var(--hue-olive)' }],
  ['timesync', { name: 'clock sync', color: 'var(--hue-pink)' }],
  // Simple flooding, which only occurs in simulated traces.
  ['flood', { name: 'messages', color: 'var(--hue-blue)' }],
]);

/** These protocols run during every lesson and send most of the messages, so they're drawn less prominently. */
const BACKGROUND_PROTOCOLS: ReadonlySet<string> = new Set(['membership', 'overlay', 'timesync']);

/**
 * Most unlisted protocols belong to labs. They can share a look, because a lab's picture shows no other messages. Their
 * ids aren't shown, because a modified tab can report any words as one.
 */
const UNLISTED_LOOK: ProtocolLook = { name: 'messages', color: 'var(--text)' };

export function lookOfProtocol(protocol: string): ProtocolLook {
  return LOOKS.get(protocol) ?? UNLISTED_LOOK;
}

const REPLY_KINDS: ReadonlySet<string> = new Set(['pong', 'answer', 'ack', 'nack', 'reply']);

export function isReply(kind: string): boolean {
  return REPLY_KINDS.has(kind);
}

export const isBackground = (protocol: string): boolean => BACKGROUND_PROTOCOLS.has(protocol);

/** Sorts protocols as in the legend. One of the unlisted ones comes last, and stands for them all. */
export function inLegendOrder(protocols: Iterable<string>): readonly string[] {
  const unlisted = new Set(protocols);
  const listed = [...LOOKS.keys()].filter((protocol) => unlisted.delete(protocol));
  return [...listed, ...[...unlisted].slice(0, 1)];
}
