import type { NodeId } from '#src/node/vocabulary.ts';
import { type Classroom, fullMesh, idsOf, type Prepare, Student } from '../tabs/classroom.ts';
import { Teacher } from '../tabs/teacher.ts';
import { HostileTab } from './hostile-tab.ts';

/** A class in real tabs: a teacher, three honest students, and one who has the developer tools open. */
export interface AttackedTabs {
  readonly teacher: Teacher;
  readonly teacherId: NodeId;
  readonly teacherErrors: readonly string[];
  readonly victims: readonly Student[];
  /** Of the victims. */
  readonly ids: readonly NodeId[];
  readonly hostile: HostileTab;
}

export async function joinAttackedTabs(classroom: Classroom, prepareVictim?: Prepare): Promise<AttackedTabs> {
  const teacher = await Teacher.of(classroom);
  const teacherId = await teacher.page.evaluate<NodeId>('netsplit.self().id');
  const teacherErrors = new Student(teacher.page).errors;
  const victims = await classroom.join(3, classroom.joinUrl, prepareVictim);
  const hostile = await HostileTab.join(classroom);
  await fullMesh(classroom.students);
  await teacher.watches(4);
  return { teacher, teacherId, teacherErrors, victims, ids: await idsOf(victims), hostile };
}
