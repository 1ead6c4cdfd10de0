import type { ClassPlay } from './class-play.ts';
import type { Choice } from './choice.ts';
import type { GroupRules, LabDefinition } from './contract.ts';
import type { CompleteLook } from './look.ts';
import type { Property } from './property.ts';
import type { AnyLabTypes, LabTypes } from './protocol.ts';
import type { Concept, Prediction } from './question.ts';
import type { ScriptStep } from './steps.ts';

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

/** Groups of nodes run the lab's protocol. */
export type TeamLab<T extends LabTypes = AnyLabTypes> = DefinedLab<T> & LabNames & { readonly classPlay?: ClassPlay };
