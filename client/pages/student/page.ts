import type { StudentNode } from '../../session/student/student-node.ts';
import { warmUpSigning } from '../../session/student/warm-up.ts';
import { showPage } from '../../views/page/show-page.ts';
import PageNotFound from '../../views/page/PageNotFound.svelte';
import Student from './Student.svelte';

/** The part of a student's tab that needs Svelte. `main.ts` imports it only once the node has joined. */

export function showStudent(studentNode: StudentNode): void {
  showPage(Student, { studentNode });
  void warmUpSigning();
}

export function showNotFound(): void {
  showPage(PageNotFound, {});
}
