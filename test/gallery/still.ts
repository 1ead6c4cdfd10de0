import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import type { StudentSnapshot } from '#client/session/student/snapshot/student-snapshot.ts';
import type { TeacherSnapshot } from '#client/session/teacher/teacher-snapshot.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';

/** All that one page of a virtual class draws at one moment. The gallery shows it with the real components. */
export type Still =
  | {
      readonly of: 'teacher';
      readonly snapshot: TeacherSnapshot;
      readonly classMoment: ClassMoment;
      readonly events: readonly TraceEvent[];
      /** The shared board's signed edits, as a recording holds them. */
      readonly boardTexts: readonly string[];
    }
  | { readonly of: 'student'; readonly snapshot: StudentSnapshot };

declare global {
  /** Replaces the gallery's current state by a still, as `packStill` has written it. */
  var showStillInGallery: (packed: string) => void;
}

/** JSON, with the maps and the numbers that JSON lacks. */
export const packStill = (still: Still): string =>
  JSON.stringify(still, (_key, value: unknown) => {
    if (value instanceof Map) return { $map: [...value] };
    return typeof value === 'number' && !Number.isFinite(value) ? { $number: String(value) } : value;
  });

export const unpackStill = (packed: string): Still =>
  JSON.parse(packed, (_key, value: { $map?: [unknown, unknown][]; $number?: string } | null) => {
    if (value?.$map) return new Map(value.$map);
    return value?.$number === undefined ? value : Number(value.$number);
  }) as Still;
