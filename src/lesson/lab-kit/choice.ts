import type { AnyLabTypes, BasicHost, LabTypes } from './protocol.ts';
import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { PlayerView } from './players.ts';

/** The choices that students make for their nodes, each a row of buttons on their phone. */

/** The question that only a lab's script answers, and no student sees: see `cues.ts`. */
export const CUE = 'cue';

/** A question for a student, with a button for each option. The console and the script can answer it, too. */
export interface Choice<T extends LabTypes, Value> {
  /** The question, which the phone shows above the buttons. */
  readonly prompt?: string;
  readonly label: (value: NonNullable<Value>, nameOf: (id: NodeId) => string) => string;
  /** The node whose face is on the button. */
  readonly faceOf?: (value: NonNullable<Value>) => NodeId;
  /** For a question that returns with fewer options: all of them. The others are disabled, so no button moves. */
  readonly allOptions?: (self: PlayerView<T>) => readonly Value[];
  /** The button lets a student break the protocol's rules. Neither its node nor a search ever presses it. */
  readonly breaksRules?: true;
  /** The student only says what their node can conclude. That changes nothing, so it doesn't count as a real choice. */
  readonly isOpinion?: true;
  /** Only a player with a secret is asked this, so the projector doesn't say whom it's waiting for. */
  readonly isSecret?: true;
  /**
   * Set this if others wait for the choice: the student then only has the time that the protocol asks for. The teacher can
   * double an `adjustable` countdown or switch it off, and a `fixed` one is for a protocol whose timers count on it.
   * Without a countdown, the choice stays open until the teacher goes on.
   */
  readonly countdown?: 'adjustable' | 'fixed';
  /**
   * A simulated student's choice, or undefined for none. By default, it presses any button. With null, only the steps or
   * a timeout decide, also for a student who doesn't.
   */
  readonly simulatedChoice?:
    ((from: readonly Value[], random: () => number, settings: T['settings']) => Value | undefined) | null;
}

export type Choices<T extends LabTypes> = {
  readonly [Q in keyof T['choices'] as Exclude<Q, typeof CUE>]: Choice<T, T['choices'][Q]>;
};

/** Tells `defineLab` the type of a choice's options. By default, a button shows its option as it is, or ‘Yes’ and ‘No’. */
export const choice = <Value>(how: Partial<Choice<AnyLabTypes, Value>>): Choice<AnyLabTypes, Value> => ({
  label: (value) => (typeof value === 'boolean' ? YES_OR_NO.label(value) : String(value)),
  ...how,
});

/** A choice among nodes. Each button has a face and a name. */
export const choiceOfNode = (how: Partial<Choice<AnyLabTypes, NodeId>>): Choice<AnyLabTypes, NodeId> => ({
  label: (id, nameOf) => nameOf(id),
  faceOf: (id) => id,
  ...how,
});

/** Whether a node can make this choice for its student. Only the script or a timeout makes the others. */
export const canNodeChoose = (choice: Choice<AnyLabTypes, unknown> | undefined): boolean =>
  Boolean(choice?.simulatedChoice) && !choice?.breaksRules;

export const pickRandom = <Value>(options: readonly Value[], random: () => number): Value =>
  options[Math.floor(options.length * random())]!;

/** For a role with nothing to decide: a question on what its node can conclude. A node never guesses, so it answers null. */
export const YES_OR_NO = {
  isOpinion: true,
  label: (yes: boolean) => (yes ? 'Yes' : 'No'),
} as const;

const OPINION_WITHIN_MS: Milliseconds = 12_000;

interface OpinionTypes extends LabTypes {
  readonly choices: { readonly opinion: boolean | null };
  readonly persisted: { readonly opinion: boolean | null };
}

/** Asks the lab's choice `opinion`. A node that restarts doesn't ask for it twice. */
export function askForOpinion(
  host: Pick<BasicHost<OpinionTypes>, 'choose' | 'persist' | 'persisted'>,
  onOpinion: (opinion: boolean | null) => void,
): Cancel {
  if (host.persisted.opinion !== undefined) return () => {};
  const onChoice = (opinion: boolean | null) => {
    onOpinion(opinion);
    host.persist({ opinion });
  };
  return host.choose('opinion', [true, false], onChoice, { withinMs: OPINION_WITHIN_MS, otherwise: () => null });
}
