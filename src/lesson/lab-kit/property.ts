import type { AnyLab, AnyLabTypes, PlayerGroup, LabTypes, Property } from './lab.ts';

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
 * A safety property holds whatever people choose, whichever message is lost, late or repeated, and whenever a node
 * reloads or pauses. Once it's broken, it must stay broken, so that the end of a round shows it.
 */
export const always = propertyOf('always');

/**
 * A liveness property holds when the round is over. That may depend on timing, so the simulator's search for
 * counterexamples doesn't try to break it with faults at chosen messages.
 */
export const eventually = propertyOf('eventually');

/** A property that holds in at least some rounds. Without one, a protocol that does nothing would pass as safe. */
export const sometimes = propertyOf('sometimes');

export const propertiesOf = (lab: AnyLab, settings: object): readonly Property<AnyLabTypes>[] =>
  lab.properties?.(settings) ?? [];

/** The properties that one of these groups breaks. No single round can break one that only holds `sometimes`. */
export function brokenProperties(
  lab: AnyLab,
  settings: object,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): readonly Property<AnyLabTypes>[] {
  return propertiesOf(lab, settings).filter(({ kind, holds }) => kind !== 'sometimes' && !groups.every(holds));
}
