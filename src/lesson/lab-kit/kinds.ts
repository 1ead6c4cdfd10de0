import type { ClassPlay } from './class-play.ts';
import type { Choice } from './choice.ts';
import type { GroupRules, LabDefinition } from './contract.ts';
import type { CompleteLook } from './look.ts';
import type { Property } from './property.ts';
import type { AnyLabTypes, LabTypes } from './protocol.ts';
import type { Concept, Prediction, SettingsByName } from './question.ts';
import type { ScriptStep } from './steps.ts';

/**
 * The three things that a class votes on. A question ends with its solution, and a lab goes on with a round. The room's
 * state has an activity for each (`../../room/activity/activity.ts`).
 */

/** The teacher writes it on the spot or into a plan, so it has no code and nothing to load. */
export interface Question {
  readonly question: string;
  readonly answers: readonly string[];
  /** The answers that are right. Without them, it's a poll. */
  readonly right?: readonly string[];
  readonly why?: string;
}

export type Lab = TeamLab | ClassLab;

/** Groups of nodes run the lab's protocol. `contract.ts` says how to write one. */
export type TeamLab<T extends LabTypes = AnyLabTypes> = DefinedLab<T> & LabNames;

/** The whole class edits the shared board. */
export type ClassLab = ClassPlay & LabNames;

/** A lab gets these when it's loaded. */
export interface LabNames {
  /** The name of its folder. */
  readonly name: string;
  readonly title: string;
}

type WithDefault = 'lane' | 'settings' | 'variants' | 'slides' | 'measures' | 'explanation';
type Reshaped = 'question' | 'group' | 'choices' | 'steps' | 'look' | 'properties' | 'concept';

/** A `LabDefinition` with its defaults filled in. Whatever may depend on the settings is a function of them. */
export interface DefinedLab<T extends LabTypes = AnyLabTypes>
  extends Omit<LabDefinition<T>, WithDefault | Reshaped>, Required<Pick<LabDefinition<T>, WithDefault>> {
  readonly kind: 'teams';
  readonly question: (settings: T['settings'], size: number) => Prediction;
  readonly group: GroupRules<T> & { readonly specialRoles: number };
  readonly choices: { readonly [question: string]: Choice<T, AnyLabTypes> };
  readonly steps: (settings: T['settings']) => readonly ScriptStep<T>[];
  readonly look: CompleteLook<T>;
  readonly properties: (settings: T['settings']) => readonly Property<T>[];
  readonly concept: (settings: T['settings']) => Concept;
}

/** Only a team lab has any. */
export const settingsOf = (lab: Lab): SettingsByName => (lab.kind === 'teams' ? (lab.settings as SettingsByName) : {});
