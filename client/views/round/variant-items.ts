import { variantLabsOf } from '#src/course/contents.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { LabItem } from '#src/lesson/plan/plan.ts';

/** What a class can play after a lab: the same with other settings, or a variant with a protocol of its own. */
export const variantItemsOf = ({ name, variants }: TeacherActivityView): { label: string; item: LabItem }[] => [
  ...variants.map(({ label, settings }) => ({ label, item: { lab: name, settings } })),
  ...variantLabsOf(name).map((lab) => ({ label: lab.title, item: { lab: lab.name } })),
];
