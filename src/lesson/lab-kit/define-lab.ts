import type { ObjectEntries } from 'valibot';
import type { Json } from '../../node/vocabulary.ts';
import { type Choice, pickRandom } from './choice.ts';
import type { LabDefinition } from './contract.ts';
import { completeLook } from './default-look.ts';
import { defaultSlides } from './default-slides.ts';
import type { DefinedLab } from './kinds.ts';
import { holdsIn } from './property.ts';
import type { AnyLabTypes, LabTypes, Messages, MessageSchemas, Reported } from './protocol.ts';
import { defaultSettings, type Settings } from './question.ts';

/** The types of a lab that is one file. They follow from what it declares. */
interface InferredTypes<
  S extends object,
  M extends MessageSchemas,
  R extends ObjectEntries,
  C extends object,
  X extends object,
> {
  settings: S;
  messages: Messages<M>;
  reported: Extract<Reported<R>, LabTypes['reported']> & { crashed: true };
  choices: C;
  secret: X;
  persisted: { [field: string]: Json };
}

/** Makes a lab of its definition: see `contract.ts`. It infers the types from the definition's own declarations. */
export function defineLab<
  const M extends MessageSchemas,
  R extends ObjectEntries,
  S extends object = object,
  C extends object = object,
  X extends object = object,
>(
  definition: {
    readonly settings?: Settings<S>;
    readonly messages: M;
    readonly reports: R;
    readonly choices?: { readonly [Q in keyof C]: Choice<AnyLabTypes, C[Q]> };
    readonly group?: { readonly secrets?: (group: never, random: never, settings: never) => readonly X[] };
  } & Omit<LabDefinition<NoInfer<InferredTypes<S, M, R, C, X>>>, 'settings' | 'messages' | 'reports' | 'choices'>,
): DefinedLab {
  return defineLabWith<AnyLabTypes>(definition as LabDefinition<AnyLabTypes>);
}

/** The same for a lab of several files, which has to name its types so that they can share them. */
export function defineLabWith<T extends LabTypes>(definition: LabDefinition<T>): DefinedLab<T>;
export function defineLabWith(definition: LabDefinition<AnyLabTypes>): DefinedLab {
  const { lane = 'stream', settings = {}, variants = {}, group = {}, look = {}, explanation = '' } = definition;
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

const asFunction = <Args extends unknown[], Value extends object>(value: Value | ((...args: Args) => Value)) =>
  typeof value === 'function' ? value : () => value;
