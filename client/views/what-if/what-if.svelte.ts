import type { StoryView } from '#src/room/lesson/story.ts';
import type { MessageAction } from '#src/lab-kit/action.ts';
import type { WhatIf } from '#src/simulator/what-if/what-if.ts';
import type { PlayAgain } from '../../session/simulator/simulator.ts';

interface Round {
  readonly changes: readonly MessageAction[];
  /** The simulator's result for the round with these changes. */
  readonly told: WhatIf & { readonly story: StoryView };
}

/** Something else that could have happened to a message, with the label of its button. */
export interface Way {
  readonly says: string;
  /** Null undoes what has been changed about this message. */
  readonly fault: MessageAction | null;
}

const UNDONE: { readonly [Does in MessageAction['does']]: string } = {
  lose: 'had arrived',
  deliver: 'had been lost',
  delay: 'had come on time',
  repeat: 'had come once',
  reload: 'hadn’t been followed by a reload',
  pause: 'hadn’t been followed by a pause',
};

/** A round, and the same round with one change more. */
export class Experiment {
  round = $state.raw<Round | null>(null);
  /** The round with one more change, to compare with `round`. Null until something has been changed. */
  other = $state.raw<Round | null>(null);
  /** The number of the selected message. */
  chosen = $state<number | null>(null);
  isBusy = $state(false);
  private readonly playAgain: PlayAgain;

  constructor(playAgain: PlayAgain) {
    this.playAgain = playAgain;
  }

  /** The messages in the picture, in the order in which they left. */
  get drawn(): readonly number[] {
    const arrows = this.round?.told.story.arrows ?? [];
    return arrows.flatMap(({ number }) => number ?? []).sort((a, b) => a - b);
  }

  get message(): WhatIf['messages'][number] | null {
    return this.round?.told.messages.find(({ number }) => number === this.chosen) ?? null;
  }

  /** What else could have happened to the selected message. */
  get ways(): readonly Way[] {
    return this.message ? this.waysOf(this.message) : [];
  }

  waysOf({ number: message, lost }: WhatIf['messages'][number]): readonly Way[] {
    const changed = this.round!.changes.find((fault) => fault.message === message);
    const undone = changed ? [{ says: UNDONE[changed.does], fault: null }] : [];
    const others: readonly Way[] = lost
      ? [{ says: 'had arrived', fault: { message, does: 'deliver' } }]
      : [
          { says: 'had been lost', fault: { message, does: 'lose' } },
          { says: 'had come later', fault: { message, does: 'delay' } },
          { says: 'had come twice', fault: { message, does: 'repeat' } },
        ];
    const isPossible = ({ fault }: Way) => lost || !this.round!.told.isStream || fault?.does === 'delay';
    return [...undone, ...others.filter(isPossible).filter(({ says }) => says !== undone[0]?.says)];
  }

  /** What could have happened to its sender and its receiver right after it. */
  get nodeWays(): readonly Way[] {
    return this.message ? this.nodeWaysOf(this.message) : [];
  }

  nodeWaysOf({ number: message, from, to, lost }: WhatIf['messages'][number]): readonly Way[] {
    const ends = [['sender', from] as const, ...(lost ? [] : [['receiver', to] as const])];
    return ends.flatMap(([node, name]) => [
      { says: `${name} had reloaded`, fault: { message, does: 'reload', node } as const },
      { says: `${name} had been paused`, fault: { message, does: 'pause', node } as const },
    ]);
  }

  /** Shows the round with these changes, and selects the message that was changed last. */
  async begin(changes: readonly MessageAction[] = []): Promise<void> {
    const round = await this.play(changes, null);
    [this.round, this.other, this.chosen] = [round, null, changes.at(-1)?.message ?? null];
  }

  choose(number: number): void {
    [this.chosen, this.other] = [number, null];
  }

  /** Selects the next message, or the one before. */
  step(by: 1 | -1): void {
    const { drawn, chosen } = this;
    const at = chosen === null ? (by === 1 ? -1 : 0) : drawn.indexOf(chosen);
    const next = drawn[(at + by + drawn.length) % drawn.length];
    if (next !== undefined) this.choose(next);
  }

  /** The round's changes, if that message had gone this way. */
  changesWith(number: number, { fault }: Way): readonly MessageAction[] {
    const others = this.round!.changes.filter(({ message }) => message !== number);
    return fault === null ? others : [...others, fault];
  }

  async change(way: Way): Promise<void> {
    const { round, chosen } = this;
    if (round === null || chosen === null) return;
    const other = await this.play(this.changesWith(chosen, way), round.changes);
    if (this.round === round && this.chosen === chosen) this.other = other;
  }

  /** Goes on from the other ending. */
  async goOn(): Promise<void> {
    if (this.other !== null) await this.begin(this.other.changes);
  }

  private async play(
    changes: readonly MessageAction[],
    before: readonly MessageAction[] | null,
  ): Promise<Round | null> {
    this.isBusy = true;
    const told = await this.playAgain(changes, before);
    this.isBusy = false;
    return told?.story ? { changes, told: { ...told, story: told.story } } : null;
  }
}
