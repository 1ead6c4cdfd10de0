import type { Words } from '../../room/slides/words.ts';
import type { PlayerGroup } from './players.ts';
import type { AnyLabTypes, LabTypes } from './protocol.ts';

/**
 * What must hold in a lab, by name. Slides, puzzles, the tests of students' code and the grader all use the same list,
 * and name the property that broke. A property is checked on what a group has reported.
 */
export interface Property<T extends LabTypes> {
  /**
   * - `always` is safety. It holds whatever people choose, whichever message is lost, late or repeated, and whenever a
   *   node reloads or pauses. Once it's broken, it must stay broken, so that the end of a round shows it.
   * - `eventually` is liveness: it holds when the round is over. That may depend on timing, so the simulator's search for
   *   counterexamples doesn't try to break it with faults at chosen messages.
   * - `sometimes` holds in at least some rounds. Without one, a protocol that does nothing would pass as safe.
   */
  readonly kind: 'always' | 'eventually' | 'sometimes';
  /** A sentence without its full stop, such as 'Nobody buys twice'. */
  readonly name: string;
  /**
   * A sentence that says how it's broken in this group, or null if it holds. The nodes that it names with `who` are its
   * witnesses: the slides tell what led to their last reports of the fields that it has looked at. Name four at most.
   */
  readonly brokenBy: (group: PlayerGroup<T>) => Words | null;
  /** Why it holds with these settings, for the slide of such a round. Leave it out where it would only hold by luck. */
  readonly heldBecause?: string | undefined;
  /**
   * The lab breaks it on purpose with these settings, and no protocol is expected to do better. A round only shows the
   * lab's right answer if it breaks, and it isn't held against a student's code. With `'at times'`, that depends on what
   * students choose, and either ending shows the right answer.
   */
  readonly breaksOnPurpose?: boolean | 'at times';
}

export const holdsIn = (property: Property<AnyLabTypes>, group: PlayerGroup<AnyLabTypes>): boolean =>
  !property.brokenBy(group);

/** The reported fields that a property looks at in this group. They're what its slides have to show. */
export function fieldsReadBy(property: Property<AnyLabTypes>, group: PlayerGroup<AnyLabTypes>): Set<string> {
  const fields = new Set<string>();
  const watched = <Values extends object>(values: Values) =>
    new Proxy(values, {
      get(target, field) {
        fields.add(String(field));
        return Reflect.get(target, field);
      },
    });
  const players = group.map((self) => ({
    ...self,
    reported: watched(self.reported),
    reportedAt: watched(self.reportedAt),
  }));
  property.brokenBy(players as unknown as PlayerGroup<AnyLabTypes>);
  return fields;
}

const withoutWitnesses =
  (kind: Property<LabTypes>['kind']) =>
  <T extends LabTypes>(
    name: string,
    holds: (group: PlayerGroup<T>) => boolean,
    { breaksOnPurpose = false } = {},
  ): Property<T> => ({ kind, name, brokenBy: (group) => (holds(group) ? null : []), breaksOnPurpose });

/** For a lab with its own slides, which say how a property broke. */
export const always = withoutWitnesses('always');
export const eventually = withoutWitnesses('eventually');
export const sometimes = withoutWitnesses('sometimes');

/** The properties that one of these groups breaks. No single round can break one that only holds `sometimes`. */
export function brokenProperties(
  lab: { readonly properties: (settings: object) => readonly Property<AnyLabTypes>[] },
  settings: object,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): readonly Property<AnyLabTypes>[] {
  return lab.properties(settings).filter(({ kind, brokenBy }) => kind !== 'sometimes' && groups.some(brokenBy));
}
