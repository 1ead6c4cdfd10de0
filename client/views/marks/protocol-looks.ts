/** The name and the colour that a protocol's messages have in pictures and their legends. */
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
  // Simple flooding, which only occurs in simulated traces.
  ['flood', { name: 'messages', color: 'var(--hue-blue)' }],
]);

/** These protocols run during every lesson and send most of the messages, so views play them down. */
const BACKGROUND_PROTOCOLS: ReadonlySet<string> = new Set(['membership', 'overlay', 'timesync']);

/** The colour of unlisted protocols. They belong to labs, and need no colour, as a lab's messages are shown alone. */
const DEFAULT_COLOR = 'var(--ink)';

export function lookOfProtocol(protocol: string): ProtocolLook {
  return LOOKS.get(protocol) ?? { name: protocol.replaceAll('-', ' '), color: DEFAULT_COLOR };
}

const REPLY_KINDS: ReadonlySet<string> = new Set(['pong', 'answer', 'ack', 'nack', 'reply']);

export function isReply(kind: string): boolean {
  return REPLY_KINDS.has(kind);
}

export const isBackground = (protocol: string): boolean => BACKGROUND_PROTOCOLS.has(protocol);

/** Sorts protocols as in the legend. Unlisted ones come last. */
export function inLegendOrder(protocols: Iterable<string>): readonly string[] {
  const unlisted = new Set(protocols);
  const listed = [...LOOKS.keys()].filter((protocol) => unlisted.delete(protocol));
  return [...listed, ...[...unlisted].sort()];
}
