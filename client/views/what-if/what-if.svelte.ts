import type { Timeline } from '#src/room/activity/timeline.ts';
import { type MessageAction, possibleFaults } from '#src/lesson/lab-kit/action.ts';
import type { WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import type { PlayAgain } from '../../session/loading/simulator.ts';

interface ExperimentRound {
  readonly changes: readonly MessageAction[];
  /** The simulator's result for the round with these changes. `story` is its space-time diagram. */
  readonly simulation: WhatIfResult & { readonly story: Timeline };
}

/** Something else that could have happened to a message, with the label of its button. */
export interface Alternative {
  readonly label: string;
  /** Null undoes what has been changed about this message. */
  readonly fault: MessageAction | null;
}

type Labels = { readonly [Name in MessageAction['do']]: string };

/** The buttons' labels complete the question ‘What if this message (or its sender, or its receiver) …?’. */
const FAULT_LABELS: Labels = {
  lose: 'had been lost',
  deliver: 'had arrived',
  delay: 'had come later',
  repeat: 'had come twice',
  crash: 'had reloaded',
  pause: 'had been paused',
};

const UNDO_LABELS: Labels = {
  lose: 'had arrived',
  deliver: 'had been lost',
  delay: 'had come on time',
  repeat: 'had come once',
  crash: 'hadn’t been followed by a reload',
  pause: 'hadn’t been followed by a pause',
};

/**
 * The state of ‘What if …?’: a simulated round of a lab, and the same round with one more change. A change is a fault
 * that is aimed at one message, such as losing it. Messages are numbered in the order in which they're sent.
 */
export class Experiment {
  round = $state.raw<ExperimentRound | null>(null);
  /** The round with one more change, to compare with `round`. Null until something has been changed. */
  changedRound = $state.raw<ExperimentRound | null>(null);
  /** The number of the selected message. */
  selectedNumber = $state<number | null>(null);
  isBusy = $state(false);
  /** Whether the simulator failed at the last round that it was asked for. */
  hasSimulatorFailed = $state(false);
  readonly #playAgain: PlayAgain;

  constructor(playAgain: PlayAgain) {
    this.#playAgain = playAgain;
  }

  /** The numbers of the messages that the diagram shows, in ascending order. */
  get drawnNumbers(): readonly number[] {
    const arrows = this.round?.simulation.story.arrows ?? [];
    return arrows.flatMap(({ number }) => number ?? []).sort((a, b) => a - b);
  }

  get selectedMessage(): WhatIfResult['messages'][number] | null {
    return this.round?.simulation.messages.find(({ number }) => number === this.selectedNumber) ?? null;
  }

  get messageAlternatives(): readonly Alternative[] {
    return this.selectedMessage ? this.messageAlternativesOf(this.selectedMessage) : [];
  }

  messageAlternativesOf(message: WhatIfResult['messages'][number]): readonly Alternative[] {
    const existingChange = this.round!.changes.find((fault) => fault.message === message.number);
    const undo = existingChange ? [{ label: UNDO_LABELS[existingChange.do], fault: null }] : [];
    const others = this.#faultsOf(message).flatMap((fault) =>
      'node' in fault ? [] : { label: FAULT_LABELS[fault.do], fault },
    );
    return [...undo, ...others.filter(({ label }) => label !== undo[0]?.label)];
  }

  /** What could have happened to the selected message's sender and receiver right after it. */
  get nodeAlternatives(): readonly Alternative[] {
    return this.selectedMessage ? this.nodeAlternativesOf(this.selectedMessage) : [];
  }

  nodeAlternativesOf(message: WhatIfResult['messages'][number]): readonly Alternative[] {
    const names = { sender: message.from, receiver: message.to };
    return this.#faultsOf(message).flatMap((fault) =>
      'node' in fault ? { label: `${names[fault.node]} ${FAULT_LABELS[fault.do]}`, fault } : [],
    );
  }

  #faultsOf({ number, lost }: WhatIfResult['messages'][number]): readonly MessageAction[] {
    return possibleFaults(number, { isLost: lost, isStream: this.round!.simulation.isStream ?? false, mayCrash: true });
  }

  /** Shows the round with these changes, and selects the message that was changed last. */
  async showRound(changes: readonly MessageAction[] = []): Promise<void> {
    const round = await this.#play(changes, /* baselineChanges */ null);
    [this.round, this.changedRound, this.selectedNumber] = [round, null, changes.at(-1)?.message ?? null];
  }

  select(number: number): void {
    [this.selectedNumber, this.changedRound] = [number, null];
  }

  stepToMessage(direction: 1 | -1): void {
    const { drawnNumbers, selectedNumber } = this;
    const index = selectedNumber === null ? (direction === 1 ? -1 : 0) : drawnNumbers.indexOf(selectedNumber);
    const next = drawnNumbers[(index + direction + drawnNumbers.length) % drawnNumbers.length];
    if (next !== undefined) this.select(next);
  }

  /** The round's changes, with this alternative in place of any change to the message with this number. */
  changesWith(number: number, { fault }: Alternative): readonly MessageAction[] {
    const others = this.round!.changes.filter(({ message }) => message !== number);
    return fault === null ? others : [...others, fault];
  }

  /** Plays the round with this alternative for the selected message. Drops the result if the selection has changed. */
  async tryAlternative(alternative: Alternative): Promise<void> {
    const { round, selectedNumber } = this;
    if (round === null || selectedNumber === null) return;
    const changedRound = await this.#play(this.changesWith(selectedNumber, alternative), round.changes);
    if (this.round === round && this.selectedNumber === selectedNumber) this.changedRound = changedRound;
  }

  /** Makes the changed round the one to start from, so that another change can be added. */
  async keepChange(): Promise<void> {
    if (this.changedRound !== null) await this.showRound(this.changedRound.changes);
  }

  /** @param baselineChanges the changes of the round to compare with. The diagram explains what differs from it */
  async #play(
    changes: readonly MessageAction[],
    baselineChanges: readonly MessageAction[] | null,
  ): Promise<ExperimentRound | null> {
    this.isBusy = true;
    this.hasSimulatorFailed = false;
    try {
      const simulation = await this.#playAgain(changes, baselineChanges);
      return simulation?.story ? { changes, simulation: { ...simulation, story: simulation.story } } : null;
    } catch (error) {
      reportError(error);
      this.hasSimulatorFailed = true;
      return null;
    } finally {
      this.isBusy = false;
    }
  }
}
