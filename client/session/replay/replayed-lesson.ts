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

interface Turn extends LessonNote {
  readonly at: Milliseconds;
  /** Null between labs, and if this page doesn't know the lab. */
  readonly lab: AnyLab | null;
}

/** Leaves out unreadable lessons, so the rest can be shown. */
export class ReplayedLesson {
  readonly #turns: readonly Turn[];
  readonly #events: readonly TraceEvent[];
  readonly #nodes: readonly { readonly id: NodeId; readonly name: string }[];
  readonly #rounds: readonly PlayedRound[];
  #notes: { readonly turn: Turn; readonly notes: RoundState; next: number } | null = null;

  private constructor(turns: readonly Turn[], traceIndex: TraceIndex, names: ReadonlyMap<NodeId, string>) {
    this.#turns = turns;
    const labs = new Set(turns.map(({ lesson }) => lesson.lab));
    const concerns = (event: TraceEvent) =>
      event.type === 'note' ? labs.has(event.protocol) : ['crash', 'pause', 'start', 'resume'].includes(event.type);
    this.#events = traceIndex.between(-Infinity, Infinity).filter(concerns);
    this.#nodes = traceIndex.nodes().map((id) => ({ id, name: names.get(id) ?? id }));
    const rounds: PlayedRound[] = [];
    this.#rounds = rounds;
    for (const turn of turns) {
      const view = turn.lesson.phase === 'result' ? this.#view(turn, turn.at) : null;
      if (view) rounds.push(playedRound(view, turn.lab!, turn.at));
    }
  }

  /** Null if no lab was open in it. */
  static async of(
    lessons: readonly LessonAt[],
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
  ): Promise<ReplayedLesson | null> {
    const turns: Turn[] = [];
    for (const { at, is } of lessons) {
      const read = v.safeParse(noteSchema, is);
      if (!read.success) continue;
      const { lab } = read.output.lesson;
      const known = lab === null ? null : await fetchLab(lab).catch(() => null);
      turns.push({ ...read.output, at, lab: known });
    }
    const hasLab = turns.some(({ lab }) => lab !== null);
    return hasLab ? new ReplayedLesson(turns, traceIndex, names) : null;
  }

  get labs(): readonly { readonly title: string; readonly from: Milliseconds; readonly to: Milliseconds }[] {
    const labs: { title: string; from: Milliseconds; to: Milliseconds }[] = [];
    this.#turns.forEach(({ lab, at }, i) => {
      if (lab === null) return;
      const to = this.#turns[i + 1]?.at ?? Infinity;
      if (this.#turns[i - 1]?.lab === lab) labs.at(-1)!.to = to;
      else labs.push({ title: lab.title, from: at, to });
    });
    return labs;
  }

  at(at: Milliseconds): TeacherLessonView | null {
    const turn = this.#turns.findLast((each) => each.at <= at);
    return turn ? this.#view(turn, at) : null;
  }

  #view(turn: Turn, at: Milliseconds): TeacherLessonView | null {
    const { lab, lesson, classmates } = turn;
    if (lab === null) return null;
    return leadView({
      lab,
      lesson,
      notes: this.#notesAt(lab, turn, at),
      nodes: this.#nodes.map((node) => ({ ...node, isClassmate: classmates.includes(node.id) })),
      rounds: this.#rounds.filter((round) => round.at < turn.at),
    });
  }

  /** During playback, only adds the events since the last call. */
  #notesAt(lab: AnyLab, turn: Turn, at: Milliseconds): RoundState {
    const events = this.#events;
    const before = this.#notes;
    const goesOn = before?.turn === turn && (events[before.next - 1]?.at ?? -Infinity) <= at;
    const now = goesOn ? before : { turn, notes: new RoundState(lab, turn.lesson), next: 0 };
    while (now.next < events.length && events[now.next]!.at <= at) now.notes.add(events[now.next++]!);
    this.#notes = now;
    return now.notes;
  }
}
