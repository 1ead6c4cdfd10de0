import * as v from 'valibot';
import type { AnyLab, Setting } from '#src/lesson/lab-kit/lab.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { type Lesson, NO_LESSON } from '#src/room/lesson/lesson.ts';
import { lessonSchema } from '#src/room/lesson/lesson-schema.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { LessonAt } from '#src/node/trace/file/trace-file.ts';
import { type Json, parseNodeId, type Milliseconds, type NodeId } from '#src/node/vocabulary.ts';
import { MAX_CAPACITY } from '#src/node/wire/signaling-limits.ts';
import { nextTask } from '../../platform/time/timers.ts';
import { leadView, playedRound } from '#src/lesson/observer/lead-view.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import type { LessonNote, PlayedRound } from '#src/lesson/observer/played-round.ts';
import { fetchLab } from '../loading/guarded-lab.ts';

const ids = v.array(v.custom<NodeId>((id) => typeof id === 'string' && parseNodeId(id) !== undefined));
const noteSchema = v.strictObject({ lesson: lessonSchema, classmates: ids });

/** How many earlier results a plot may compare a round with. Each takes a pass over all events. A day has fewer. */
const MAX_COMPARED_RESULTS = 200;

interface LessonVersion extends LessonNote {
  readonly at: Milliseconds;
  /** Null between labs, and if this page can't show the lab. */
  readonly lab: AnyLab | null;
}

/** The lesson at any moment of a recording. Unreadable versions of it are left out, so that the rest can be shown. */
export class ReplayedLesson {
  /** False if some version was left out. */
  readonly isComplete: boolean;
  readonly #versions: readonly LessonVersion[];
  readonly #events: readonly TraceEvent[];
  readonly #nodes: readonly { readonly id: NodeId; readonly name: string }[];
  readonly #rounds: PlayedRound[] = [];
  #cache: { readonly version: LessonVersion; readonly notes: RoundState; next: number } | null = null;

  private constructor(
    versions: readonly LessonVersion[],
    isComplete: boolean,
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
  ) {
    this.#versions = versions;
    this.isComplete = isComplete;
    const labs = new Set(versions.map(({ lesson }) => lesson.lab));
    const isRelevant = (event: TraceEvent) =>
      event.type === 'note' ? labs.has(event.protocol) : ['crash', 'pause', 'start', 'resume'].includes(event.type);
    this.#events = traceIndex.between(-Infinity, Infinity).filter(isRelevant);
    this.#nodes = traceIndex.nodes().map((id) => ({ id, name: names.get(id) ?? id }));
  }

  static async of(
    lessons: readonly LessonAt[],
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
  ): Promise<ReplayedLesson> {
    const versions: LessonVersion[] = [];
    let isComplete = true;
    for (const { at, is } of lessons) {
      const note = v.safeParse(noteSchema, is);
      const lesson = note.success ? note.output.lesson : NO_LESSON;
      const lab = lesson.lab === null ? null : await fetchLab(lesson.lab).catch(() => null);
      const isReadable = note.success && (lesson.lab === null || (lab !== null && canShow(lab, lesson)));
      versions.push(isReadable ? { ...note.output, at, lab } : { lesson: NO_LESSON, classmates: [], at, lab: null });
      isComplete &&= isReadable;
      await nextTask();
    }
    const replayed = new ReplayedLesson(versions, isComplete, traceIndex, names);
    const results = versions.filter(({ lab, lesson }) => lab !== null && lesson.phase === 'result');
    for (const version of results.slice(-MAX_COMPARED_RESULTS)) {
      replayed.#rounds.push(playedRound(replayed.#view(version, version.at)!, version.lab!, version.at));
      await nextTask();
    }
    return replayed;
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

/** Whether a recorded lesson is safe to show. Labs trust their settings and groups, but a file can claim anything. */
function canShow(lab: AnyLab, lesson: Lesson): boolean {
  const players = lesson.groups.flat();
  if (players.length > MAX_CAPACITY || new Set(players).size < players.length) return false;
  const settings = Object.entries(lab.settings) as [string, Setting<Json>][];
  if (!settings.every(([name, setting]) => isPlausible(lesson.settings[name], setting))) return false;
  try {
    leadView({ lab, lesson, notes: new RoundState(lab, lesson), nodes: [], rounds: [] });
    return true;
  } catch {
    return false;
  }
}

/**
 * A run under a system model may have a value that the lab doesn't offer, so only its type is checked.
 * Numbers must also be in the offered range, because labs use some as the bounds of loops.
 */
function isPlausible(value: Json | undefined, { of }: Setting<Json>): boolean {
  if (typeof value !== 'number') return of.some((offered) => typeof offered === typeof value);
  const numbers = of.filter((offered) => typeof offered === 'number');
  return Math.min(...numbers) <= value && value <= Math.max(...numbers);
}
