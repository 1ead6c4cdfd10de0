import { PART_BYTES } from '#src/protocols/channels/messages.ts';
import type { LinkRule } from '#src/node/network/link-rule.ts';
import { channelsCluster, type Heard } from '../../quick/src/protocols/channels/channels-cluster.ts';

const MEETINGS = 6;
const WORDS = 8;

/** Every third message is this long, and takes more than one part. */
const LONG_BYTES = PART_BYTES + 1_000;

const TROUBLE: Omit<LinkRule, 'from' | 'to'> = {
  latencyMs: 60,
  loss: 0.2,
  duplicate: 0.3,
  reorder: 0.4,
  reorderMs: 300,
};

/** Without faults, everything has arrived by then. */
const LEAVES_AFTER_MS = 20;

/** By then, each end knows that the other has reopened the channel, whatever was lost. */
const SETTLED_MS = 8_000;

/** A few times the longest silence. */
const LAST_MS = 60_000;

/**
 * One end speaks at one meeting after another. The two take turns to leave in the middle of it and return
 * immediately. Only the last meeting isn't interrupted.
 */
export class WordsOnChannels {
  private readonly class: ReturnType<typeof channelsCluster>;
  private readonly faults: boolean;

  constructor(seed: number, faults: boolean) {
    this.class = channelsCluster(2, { seed });
    this.faults = faults;
  }

  /**
   * Whether anything arrived twice, damaged, out of order or from another meeting, or was missing in the last
   * one.
   */
  isBroken(): boolean {
    const { cluster, open, rules, pass } = this.class;
    const { id } = cluster.members[1]!;
    cluster.linkAll();
    rules(this.faults ? TROUBLE : {});
    let [speaker, listener] = [open(0), open(1)];
    const ears = [listener.heard];
    for (let meeting = 0; meeting < MEETINGS; meeting++) {
      do pass(SETTLED_MS);
      while (speaker.peers().length === 0 || listener.peers().length === 0);
      // Nobody has said anything at this meeting yet.
      if (meetingsOf(listener.heard).at(-1)!.length > 0) return true;
      for (let word = 0; word < WORDS; word++) speaker.channel.send(id, said(meeting, word));
      if (meeting === MEETINGS - 1) break;
      pass(LEAVES_AFTER_MS);
      (meeting % 2 === 0 ? speaker : listener).channel.close();
      if (meeting % 2 === 0) speaker = open(0);
      else ears.push((listener = open(1)).heard);
    }
    pass(LAST_MS);
    const meetings = ears.flatMap(meetingsOf);
    return !meetings.every(isInOrder) || meetings.at(-1)?.length !== WORDS;
  }
}

function said(meeting: number, word: number): Uint8Array {
  const text = `${meeting} ${word}`;
  return new TextEncoder().encode(word % 3 === 0 ? text.padEnd(LONG_BYTES) : text);
}

/** What was received at each meeting, in order. */
function meetingsOf(heard: readonly Heard[]): string[][] {
  const meetings: string[][] = [];
  for (const { what } of heard) {
    if (what === 'up') meetings.push([]);
    else if (what !== 'down') meetings.at(-1)!.push(new TextDecoder().decode(what).trimEnd());
  }
  return meetings;
}

function isInOrder(words: readonly string[]): boolean {
  const meeting = words[0]?.split(' ')[0];
  return words.every((each, n) => each === `${meeting} ${n}`);
}
