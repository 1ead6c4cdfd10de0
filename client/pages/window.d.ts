import type { NetsplitConsole } from '../session/student/console/console.ts';
import type { TeacherConsole } from '../session/teacher/console-teacher.ts';

declare global {
  interface Window {
    /** Only the teacher's page has `teacher`. It has none of a node's calls except `self`. */
    netsplit?: NetsplitConsole & Partial<Pick<TeacherConsole, 'teacher'>>;
  }
}
