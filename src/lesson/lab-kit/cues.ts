import { CUE } from './choice.ts';
import type { LabHost, LabTypes } from './protocol.ts';

/**
 * A cue tells a node which part of a round the class has got to, as a teacher would: ‘Now read your note.’ It's part of the
 * room's state, so one write cues a whole lecture, and a phone that wakes up has it. To a protocol it's a choice that
 * the script makes, so students' code and recorded rounds need nothing new for it.
 */

interface CuedTypes<Cue> extends LabTypes {
  readonly choices: { readonly cue: Cue };
  readonly persisted: { readonly cue: Cue };
}

/**
 * Calls back with each cue that the script gives, and after a restart with the latest one again.
 * @param cues all of the lab's, in the order of its script
 */
export function followCues<Cue extends string>(
  host: Pick<LabHost<CuedTypes<Cue>>, 'choose' | 'persist' | 'persisted'>,
  cues: readonly Cue[],
  onCue: (cue: Cue) => void,
): void {
  const { cue: current } = host.persisted;
  if (current !== undefined) onCue(current);
  const later = current === undefined ? cues : cues.slice(cues.indexOf(current) + 1);
  if (later.length === 0) return;
  host.choose(CUE, later, (cue) => {
    host.persist({ cue });
    followCues(host, cues, onCue);
  });
}
