import type { StoryView } from '#src/room/lesson/story.ts';
import { type MessageAction, possibleFaults } from '#src/lesson/lab-kit/action.ts';
import type { WhatIf } from '#src/simulator/what-if/what-if.ts';
import type { PlayAgain } from '../../session/loading/simulator.ts';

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

type Labels = { readonly [Name in MessageAction['do']]: string };

const DONE: Labels = {
  lose: 'had been lost',
  deliver: 'had arrived',
  delay: 'had come later',
  repeat: 'had come twice',
  crash: 'had reloaded',
  pause: 'had been paused',
};

const UNDONE: Labels = {
  lose: 'had arrived',
  deliver: 'had been lost',
  delay: 'had come on time',
  repeat: 'had come once',
  crash: 'hadn’t been followed by a reload',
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
  /** Whether the simulator failed at the last round that it was asked for. */
  isBroken = $state(false);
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

  waysOf(message: WhatIf['messages'][number]): readonly Way[] {
    const changed = this.round!.changes.find((fault) => fault.message === message.number);
    const undone = changed ? [{ says: UNDONE[changed.do], fault: null }] : [];
    const others = this.faultsOf(message).flatMap((fault) => ('node' in fault ? [] : { says: DONE[fault.do], fault }));
    return [...undone, ...others.filter(({ says }) => says !== undone[0]?.says)];
  }

  /** What could have happened to its sender and its receiver right after it. */
  get nodeWays(): readonly Way[] {
    return this.message ? this.nodeWaysOf(this.message) : [];
  }

  nodeWaysOf(message: WhatIf['messages'][number]): readonly Way[] {
    const names = { sender: message.from, receiver: message.to };
    return this.faultsOf(message).flatMap((fault) =>
      'node' in fault ? { says: `${names[fault.node]} ${DONE[fault.do]}`, fault } : [],
    );
  }

  private faultsOf({ number, lost }: WhatIf['messages'][number]): readonly MessageAction[] {
    return possibleFaults(number, { isLost: lost, isStream: this.round!.told.isStream ?? false, mayCrash: true });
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
    this.isBroken = false;
    try {
      const told = await this.playAgain(changes, before);
      return told?.story ? { changes, told: { ...told, story: told.story } } : null;
    } catch (error) {
      reportError(error);
      this.isBroken = true;
      return null;
    } finally {
      this.isBusy = false;
    }
  }
}
