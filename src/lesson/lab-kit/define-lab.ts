import type { ObjectEntries } from 'valibot';
import type { Json } from '../../node/vocabulary.ts';
import { type Choice, pickRandom } from './choice.ts';
import type { LabDefinition, GroupRules, Secrets } from './contract.ts';
import { completeLook } from './default-look.ts';
import { defaultSlides } from './default-slides.ts';
import type { DefinedLab } from './kinds.ts';
import { holdsIn } from './property.ts';
import type { AnyLabTypes, LabTypes, Messages, MessageSchemas, Reported } from './protocol.ts';
import { defaultSettings, type Setting, type Prediction } from './question.ts';

type SettingsSchemas = { readonly [name: string]: Setting<unknown> };

type ValuesOf<S extends SettingsSchemas> = { [Name in keyof S]: S[Name]['defaultValue'] };

/** The types of a lab that is one file. They follow from what it declares. */
interface Inferred<S extends SettingsSchemas, M extends MessageSchemas, R extends ObjectEntries, C, Secret> {
  settings: ValuesOf<S>;
  messages: Messages<NoInfer<M>>;
  reported: Reported<NoInfer<R>> & { crashed: true };
  choices: NoInfer<C> & object;
  secret: NoInfer<Secret> & object;
  persisted: { [field: string]: Json };
}

/**
 * Makes a lab of its definition: see `contract.ts`. It infers the types from `settings`, `messages`, `reports`, `choices`
 * and `group.secrets`. TypeScript reads the members in order, so put `group` before those that use a secret.
 */
export function defineLab<
  const M extends MessageSchemas,
  R extends ObjectEntries & { readonly round?: never },
  S extends SettingsSchemas = Record<never, never>,
  C = object,
  Secret = object,
>(
  definition: {
    readonly settings?: S;
    readonly question: Prediction | ((settings: ValuesOf<S>, size: number) => Prediction);
    readonly messages: M;
    readonly reports: R;
    readonly choices?: { readonly [Q in keyof C]: Choice<AnyLabTypes, C[Q]> };
    readonly group?: Omit<GroupRules<Inferred<S, M, R, C, object>>, 'secrets'> & {
      readonly secrets?: Secrets<ValuesOf<S>, Secret>;
    };
  } & Omit<
    LabDefinition<Inferred<S, M, R, C, Secret>>,
    'settings' | 'question' | 'messages' | 'reports' | 'choices' | 'group'
  >,
): DefinedLab {
  return defineLabWith<AnyLabTypes>(definition as LabDefinition<AnyLabTypes>);
}

/** The same for a lab of several files, which has to name its types so that they can share them. */
export function defineLabWith<T extends LabTypes>(definition: LabDefinition<T>): DefinedLab<T>;
export function defineLabWith(definition: LabDefinition<AnyLabTypes>): DefinedLab {
  const { lane = 'stream', settings = {}, variants = {}, look = {}, explanation = '' } = definition;
  const group = groupRulesOf(definition);
  const question = asFunction(definition.question);
  const properties = asFunction(definition.properties ?? []);
  const specialRoles = group.specialRoles ?? (Array.isArray(look.role) ? look.role.length - 1 : 0);
  const choices = Object.entries<Choice<AnyLabTypes, unknown>>(definition.choices ?? {}).map(([name, choice]) => [
    name,
    { simulatedChoice: pickRandom, ...choice },
  ]);
  const heldShares = properties(defaultSettings({ settings })).map((property) => [
    property.name,
    { label: `Groups in which ‘${property.name}’ held`, share: (players: never) => holdsIn(property, players) },
  ]);
  const lab: Omit<DefinedLab, 'slides'> = {
    ...definition,
    kind: 'teams',
    lane,
    settings,
    variants,
    question,
    group: { ...group, specialRoles },
    choices: Object.fromEntries(choices),
    steps: asFunction(definition.steps),
    look: completeLook(definition, specialRoles),
    properties,
    explanation,
    concept: asFunction(
      definition.concept ?? ((chosen) => ({ name: properties(chosen)[0]?.name ?? '', definition: explanation })),
    ),
    measures: definition.measures ?? Object.fromEntries(heldShares),
  };
  return { ...lab, slides: definition.slides ?? defaultSlides(lab) };
}

/** The members of a store need links to each other. A large class has too few, so it plays such a lab in teams. */
function groupRulesOf({ group = {}, uses }: LabDefinition<AnyLabTypes>): GroupRules<AnyLabTypes> {
  const { size, ...otherRules } = group;
  return uses?.tree && size === 'whole class' ? otherRules : group;
}

const asFunction = <Args extends unknown[], Value extends object>(value: Value | ((...args: Args) => Value)) =>
  typeof value === 'function' ? value : () => value;
