import type { AnyLab, AnyLabTypes, Group, LabTypes, Property } from './lab.ts';

/**
 * The three kinds of properties that a lab can name. Each is checked on what a group of players has reported when its
 * round is over. A property that isn't `isRequired` is one that the lab breaks on purpose.
 */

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

/** Liveness. It holds when the round is over. That may depend on timing, so the search doesn't aim faults at it. */
export const eventually = propertyOf('eventually');

/** It holds in at least some rounds. Without such a property, a protocol that does nothing would pass as safe. */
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
