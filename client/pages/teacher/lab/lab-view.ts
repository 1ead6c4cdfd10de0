import type { Component } from 'svelte';
import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
import type { Selection } from '../../../views/stage/stage-state.svelte.ts';

/** The props of a lab's own projector view, `NAME/ClassView.svelte`, which also works while the lab isn't open. */
export type ClassViewProps = {
  readonly classSnapshot: ClassSnapshot;
  readonly snapshot: TeacherSnapshot;
  readonly actions: TeacherActions;
  /** The same selection as in the picture of the mesh. */
  readonly selection: Selection;
};

const LOADERS_BY_PATH = import.meta.glob<{ readonly default: Component<ClassViewProps> }>('./*/ClassView.svelte');

/** @param name the lab's folder */
export function loadLabView(name: string): Promise<{ readonly default: Component<ClassViewProps> }> {
  const load = LOADERS_BY_PATH[`./${name}/ClassView.svelte`];
  return load ? load() : Promise.reject(new Error(`${name} has no view`));
}
