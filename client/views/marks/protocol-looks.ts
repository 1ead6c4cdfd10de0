export interface ProtocolLook {
  readonly name: string;
  /** A token from `ui/tokens.css` with a contrast of at least 3:1 on every background. */
  readonly color: string;
}

/** Protocols in the order of the legend. Add a line here for a new one. */
const LOOKS: ReadonlyMap<string, ProtocolLook> = new Map([
  ['gossip', { name: 'broadcasts', color: 'var(--hue-blue)' }],
  ['epidemic', { name: 'rumours', color: 'var(--ink)' }],
  ['election', { name: 'elections', color: 'var(--hue-amber)' }],
  ['channels', { name: 'apps', color: 'var(--ink-2)' }],
  ['membership', { name: 'heartbeats', color: 'var(--hue-green)' }],
  ['overlay', { name: 'views', color: 'var(--hue-olive)' }],
  ['timesync', { name: 'clock sync', color: 'var(--hue-pink)' }],
  // The textbook's example, for simulated traces.
  ['flood', { name: 'messages', color: 'var(--hue-blue)' }],
]);

/** These protocols run during every lesson and send most of the messages, so views play them down. */
const BACKGROUND: ReadonlySet<string> = new Set(['membership', 'overlay', 'timesync']);

/** The colour of unlisted protocols. Those are labs, whose messages are shown on their own. */
const OTHER = 'var(--ink)';

export function lookOfProtocol(protocol: string): ProtocolLook {
  return LOOKS.get(protocol) ?? { name: protocol.replaceAll('-', ' '), color: OTHER };
}

const REPLIES: ReadonlySet<string> = new Set(['pong', 'answer', 'ack', 'nack', 'reply']);

export function isReply(kind: string): boolean {
  return REPLIES.has(kind);
}

export const isBackground = (protocol: string): boolean => BACKGROUND.has(protocol);

/** Sorts protocols as in the legend. Unlisted ones come last. */
export function inOrder(protocols: Iterable<string>): readonly string[] {
  const seen = new Set(protocols);
  const known = [...LOOKS.keys()].filter((protocol) => seen.delete(protocol));
  return [...known, ...[...seen].sort()];
}
