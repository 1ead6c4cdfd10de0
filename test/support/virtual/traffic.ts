import type { Milliseconds } from '#src/node/vocabulary.ts';
import { decodeBody, decodeFrame } from '#src/node/wire/frame.ts';
import { LABEL_BYTES, Reassembler } from '#src/node/wire/lane.ts';
import type { VirtualClass } from './virtual-class.ts';

/**
 * What has crossed the Wi-Fi: links between phones, links to the teacher's page, and sockets to the server. Bytes are
 * payload, without the headers of WebRTC, TCP or Wi-Fi.
 */
export interface Traffic {
  readonly lastedMs: Milliseconds;
  readonly bytes: number;
  readonly messages: number;
  /** What the average phone has sent and received. */
  readonly phoneBytes: number;
  readonly bytesToTeacher: number;
  /** By protocol and type of message, such as ‘board push’. The most come first. */
  readonly kinds: readonly { readonly kind: string; readonly bytes: number; readonly messages: number }[];
}

/** Counts the traffic of a class while `act` runs. */
export async function trafficDuring(room: VirtualClass, act: () => Promise<unknown>): Promise<Traffic> {
  const { world, students, teacher, server } = room;
  const beganAt = world.now;
  const kinds = new Map<string, { kind: string; bytes: number; messages: number }>();
  const totals = { bytes: 0, messages: 0, phoneBytes: 0, bytesToTeacher: 0 };
  // The chunks of one frame are sent one after the other.
  const reassembler = new Reassembler();
  world.onSend = (from, to, lane, sent) => {
    const data = lane === 'stream' ? reassembler.accept(sent as Uint8Array) : sent;
    if (data === 'incomplete') return;
    const bytes = Buffer.byteLength(data) + (lane === 'stream' ? 1 : 0);
    const kind = kindOf(lane, data);
    const ofKind = kinds.get(kind) ?? { kind, bytes: 0, messages: 0 };
    kinds.set(kind, ofKind);
    for (const counts of [ofKind, totals]) {
      counts.bytes += bytes;
      counts.messages += 1;
    }
    for (const end of [from, to]) if (end?.name.startsWith('student')) totals.phoneBytes += bytes;
    if (to === teacher.page) totals.bytesToTeacher += bytes;
  };

  function kindOf(lane: string, data: Uint8Array | string): string {
    if (typeof data === 'string') return `server ${/^42\d*\["([\w-]+)/.exec(data)?.[1] ?? 'other'}`;
    if (lane === 'management') return `link ${typeOf(data)}`;
    const decoded = decodeFrame(data.subarray(LABEL_BYTES), server.code);
    return decoded.ok ? `${decoded.frame.protocol} ${typeOf(decoded.frame.body)}` : 'board for the teacher';
  }

  try {
    await act();
  } finally {
    world.onSend = null;
  }
  return {
    ...totals,
    lastedMs: world.now - beganAt,
    phoneBytes: totals.phoneBytes / students.length,
    kinds: [...kinds.values()].sort((a, b) => b.bytes - a.bytes),
  };
}

function typeOf(message: Uint8Array): string {
  const body = decodeBody(message);
  return body.ok ? String(Reflect.get(Object(body.value), 'type') ?? '') : '';
}
