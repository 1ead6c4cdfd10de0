import { ASSUMED_DRIFT_PPM } from '#src/node/clocks/clock-sync.ts';
import type { ClockView, TimeSync } from '#src/protocols/timesync/time-sync.ts';
import type { PeerView } from './peer-view.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** What this node has estimated about a neighbour's wall clock, for the student's page. */
export interface OtherClockView {
  readonly id: NodeId;
  readonly name: string;
  /** How far that clock is ahead of ours, give or take `errorMs`. Null until the neighbour has answered once. */
  readonly offset: { readonly ms: Milliseconds; readonly errorMs: Milliseconds } | null;
  /** How much faster that clock runs than ours, in parts per million. Null while the estimate is too vague. */
  readonly drift: { readonly ppm: number; readonly errorPpm: number } | null;
  /** False once that clock certainly drifts more than the error bounds assume, so that they may not hold. */
  readonly isDriftWithinBounds: boolean;
}

export function otherClocks(peers: readonly PeerView[], timeSync: TimeSync | null): OtherClockView[] {
  const linkedPeers = timeSync === null ? [] : peers.filter(({ link }) => link === 'open');
  return linkedPeers.map(({ id, name }) => {
    const wallClock = timeSync?.view(id)?.wallClock;
    if (wallClock === undefined) return { id, name, offset: null, drift: null, isDriftWithinBounds: true };
    const { offsetMs: ms, errorMs, asAssumed } = wallClock;
    return { id, name, offset: { ms, errorMs }, drift: knownDrift(wallClock), isDriftWithinBounds: asAssumed };
  });
}

/** The drift, if the estimate is tighter than what we assume of any clock, or certainly isn't zero. */
function knownDrift({ driftPpm: ppm, driftErrorPpm: errorPpm }: ClockView): OtherClockView['drift'] {
  if (ppm === null || errorPpm === null) return null;
  return errorPpm < ASSUMED_DRIFT_PPM || Math.abs(ppm) > errorPpm ? { ppm, errorPpm } : null;
}
