import type { AnyLab, AnyLabTypes, Group, LabTypes } from './lab.ts';

/**
 * What must hold in a lab, by name. Results, puzzles, ‘Try it’ and the grader all use the same list, and name the
 * property that broke. A property is checked on what a group has reported when its round is over.
 */
export interface Property<T extends LabTypes> {
  readonly kind: 'always' | 'eventually' | 'sometimes';
  /** A sentence without its full stop, such as 'Nobody buys twice'. */
  readonly name: string;
  readonly holds: (group: Group<T>) => boolean;
  /**
   * False if the lab breaks it on purpose with these settings, and no protocol is expected to do better. Results and
   * puzzles still name it, but it isn't held against a student's code.
   */
  readonly isRequired: boolean;
}

const propertyOf =
  (kind: Property<LabTypes>['kind']) =>
  <T extends LabTypes>(name: string, holds: Property<T>['holds'], { isRequired = true } = {}): Property<T> => ({
    kind,
    name,
    holds,
    isRequired,
  });

/**
 * Safety. It holds whatever people choose, whichever message is lost, late or repeated, and whenever a node reloads or
 * pauses. Once it's broken, it must stay broken, so that the end of a round shows it.
 */
export const always = propertyOf('always');

/** Liveness. It holds when the round is over. That may depend on timing, so no faults are aimed at it. */
export const eventually = propertyOf('eventually');

/** It holds in some rounds. Without this, a protocol that does nothing would be safe. */
export const sometimes = propertyOf('sometimes');

export const propertiesOf = (lab: AnyLab, settings: object): readonly Property<AnyLabTypes>[] =>
  lab.properties?.(settings) ?? [];

/** The properties that one of these groups breaks. No single round can break one that only holds `sometimes`. */
export function brokenProperties(
  lab: AnyLab,
  settings: object,
  groups: readonly Group<AnyLabTypes>[],
): readonly Property<AnyLabTypes>[] {
  return propertiesOf(lab, settings).filter(({ kind, holds }) => kind !== 'sometimes' && !groups.every(holds));
}
