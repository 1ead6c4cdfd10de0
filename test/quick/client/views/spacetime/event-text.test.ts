import { expect, test } from 'vitest';
import { eventText } from '#client/views/spacetime/event-text.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [node, peer] = [testNodeId(0), testNodeId(1)];

test.for<EventBody>([
  { type: 'down', peer, reason: 'stinks' },
  { type: 'send', to: peer, protocol: 'stinks', kind: 'stinks', message: 1, bytes: 1 },
  { type: 'receive', from: peer, protocol: 'stinks', message: 1, bytes: 1 },
  { type: 'drop', peer, protocol: 'stinks', reason: 'version' },
  { type: 'annotation', protocol: 'stinks', kind: 'stinks', detail: { stinks: 'stinks' } },
])('HIDE-1 a hidden author’s $type event quotes nothing', (body) => {
  const hidden = { authors: [node], names: [], words: [] };
  expect(eventText(hidden, { ...body, node } as TraceEvent, String)).not.toContain('stinks');
});
