import type { NetsplitConsole } from '../session/student/console/console.ts';
import type { TeacherConsole } from '../session/teacher/console-teacher.ts';

declare global {
  interface Window {
    /** The API for the browser's console. The teacher's page has `teacher`, and of a node's calls only `self`. */
    netsplit?: NetsplitConsole & Partial<Pick<TeacherConsole, 'teacher'>>;
  }
}
