import * as v from 'valibot';
import type { AnyLab } from '#src/labs/lab.ts';
import { RoundState } from '#src/labs/round.ts';
import type { Lesson } from '#src/room/lesson.ts';
import { lessonSchema } from '#src/room/lesson-schema.ts';
import type { TraceIndex } from '#src/trace/trace-index.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { LessonAt } from '#src/trace/trace-file.ts';
import { parseNodeId, type Milliseconds, type NodeId } from '#src/vocabulary.ts';
import { leadView, playedRound } from '../teacher/lead-view.ts';
import type { TeacherLessonView, PlayedRound } from '../snapshots.ts';
import { fetchLab } from '../tolerant-lab.ts';

/** The note that the teacher's page writes whenever the lesson advances. */
export interface LessonNote {
  readonly lesson: Lesson;
  readonly classmates: readonly NodeId[];
}

const ids = v.array(v.custom<NodeId>((id) => typeof id === 'string' && parseNodeId(id) !== undefined));
const noteSchema = v.pipe(
  // Older recordings have `gone` outside the lesson.
  v.object({ lesson: lessonSchema, classmates: ids, gone: v.optional(ids) }),
  v.transform(({ lesson, classmates, gone }): LessonNote => ({
    lesson: gone ? { ...lesson, gone } : lesson,
    classmates,
  })),
);

interface LessonVersion extends LessonNote {
  readonly at: Milliseconds;
  /** Null between labs, and if this page doesn't know the lab. */
  readonly lab: AnyLab | null;
}

/** The lesson at any moment of a recording. Unreadable versions of it are left out, so that the rest can be shown. */
export class ReplayedLesson {
  readonly #versions: readonly LessonVersion[];
  readonly #events: readonly TraceEvent[];
  readonly #nodes: readonly { readonly id: NodeId; readonly name: string }[];
  readonly #rounds: readonly PlayedRound[];
  #cache: { readonly version: LessonVersion; readonly notes: RoundState; next: number } | null = null;

  private constructor(versions: readonly LessonVersion[], traceIndex: TraceIndex, names: ReadonlyMap<NodeId, string>) {
    this.#versions = versions;
    const labs = new Set(versions.map(({ lesson }) => lesson.lab));
    const isRelevant = (event: TraceEvent) =>
      event.type === 'note' ? labs.has(event.protocol) : ['crash', 'pause', 'start', 'resume'].includes(event.type);
    this.#events = traceIndex.between(-Infinity, Infinity).filter(isRelevant);
    this.#nodes = traceIndex.nodes().map((id) => ({ id, name: names.get(id) ?? id }));
    const rounds: PlayedRound[] = [];
    this.#rounds = rounds;
    for (const version of versions) {
      const view = version.lesson.phase === 'result' ? this.#view(version, version.at) : null;
      if (view) rounds.push(playedRound(view, version.lab!, version.at));
    }
  }

  /** Null if no lab was open during the recording. */
  static async of(
    lessons: readonly LessonAt[],
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
  ): Promise<ReplayedLesson | null> {
    const versions: LessonVersion[] = [];
    for (const { at, is } of lessons) {
      const parsed = v.safeParse(noteSchema, is);
      if (!parsed.success) continue;
      const { lab } = parsed.output.lesson;
      const known = lab === null ? null : await fetchLab(lab).catch(() => null);
      versions.push({ ...parsed.output, at, lab: known });
    }
    const hasLab = versions.some(({ lab }) => lab !== null);
    return hasLab ? new ReplayedLesson(versions, traceIndex, names) : null;
  }

  get labs(): readonly { readonly title: string; readonly from: Milliseconds; readonly to: Milliseconds }[] {
    const labs: { title: string; from: Milliseconds; to: Milliseconds }[] = [];
    this.#versions.forEach(({ lab, at }, i) => {
      if (lab === null) return;
      const to = this.#versions[i + 1]?.at ?? Infinity;
      if (this.#versions[i - 1]?.lab === lab) labs.at(-1)!.to = to;
      else labs.push({ title: lab.title, from: at, to });
    });
    return labs;
  }

  at(at: Milliseconds): TeacherLessonView | null {
    const version = this.#versions.findLast((each) => each.at <= at);
    return version ? this.#view(version, at) : null;
  }

  #view(version: LessonVersion, at: Milliseconds): TeacherLessonView | null {
    const { lab, lesson, classmates } = version;
    if (lab === null) return null;
    return leadView({
      lab,
      lesson,
      notes: this.#notesAt(lab, version, at),
      nodes: this.#nodes.map((node) => ({ ...node, isClassmate: classmates.includes(node.id) })),
      rounds: this.#rounds.filter((round) => round.at < version.at),
    });
  }

  /** During playback, only adds the events since the last call. */
  #notesAt(lab: AnyLab, version: LessonVersion, at: Milliseconds): RoundState {
    const events = this.#events;
    const before = this.#cache;
    const canContinue = before?.version === version && (events[before.next - 1]?.at ?? -Infinity) <= at;
    const now = canContinue ? before : { version, notes: new RoundState(lab, version.lesson), next: 0 };
    while (now.next < events.length && events[now.next]!.at <= at) now.notes.add(events[now.next++]!);
    this.#cache = now;
    return now.notes;
  }
}
