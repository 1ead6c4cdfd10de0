import type { Component } from 'svelte';
import type { StudentNode } from '../session/student/student-node.ts';

export type StudentViewProps = {
  readonly studentNode: StudentNode;
};

const VIEWS = import.meta.glob<{ readonly default: Component<StudentViewProps> }>('../labs/*/Student.svelte');

/** Null if the lab has none. @param name the lab's folder */
export const studentView = (name: string) => VIEWS[`../labs/${name}/Student.svelte`] ?? null;
