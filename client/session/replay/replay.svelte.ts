import { assumedIn } from '#src/lesson/lab-kit/system-models.ts';
import type { TraceFileHead } from '#src/node/trace/file/trace-file.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { type Imported, importTrace } from './import-trace.ts';
import { Playback, type Speed, SPEEDS } from './playback.ts';
import { Publisher } from '../publishing/publisher.ts';
import { ReplayedLesson } from './replayed-lesson.ts';
import { replayScene, type Scene } from '#src/lesson/observer/class-moment.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';

/** Shorter recordings play slowly at first, or nobody would see them. */
const SHORT_MS: Milliseconds = 5_000;

const LABS_LEFT_OUT =
  'Some labs in this recording are left out, because they’re damaged or this page can’t load them. You can still watch the nodes and their messages.';

export interface ReplayFrame {
  readonly at: Milliseconds;
  readonly playing: boolean;
  readonly speed: Speed;
  readonly scene: Scene;
  /** Null while no lab was open. */
  readonly lesson: TeacherLessonView | null;
}

export class OpenRecording {
  readonly name: string;
  readonly head: TraceFileHead;
  readonly traceIndex: TraceIndex;
  readonly playback: Playback;
  readonly lesson: Pick<ReplayedLesson, 'at' | 'labs'> | null;
  #names: ReadonlyMap<NodeId, string>;

  constructor(
    name: string,
    head: TraceFileHead,
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
    lesson: OpenRecording['lesson'] = null,
  ) {
    this.lesson = lesson;
    this.name = name;
    this.head = head;
    this.traceIndex = traceIndex;
    this.#names = names;
    this.playback = new Playback(traceIndex, () => performance.now());
    const { from, to } = this.playback;
    if (to - from < SHORT_MS) this.playback.setSpeed(SPEEDS[0]);
  }

  moment(): ReplayFrame {
    const { position, playing, speed } = this.playback;
    return {
      at: position,
      playing,
      speed,
      scene: replayScene(this.traceIndex, this.#names, position),
      lesson: this.lesson?.at(position) ?? null,
    };
  }
}

export type ReplayState =
  | { readonly at: 'empty' }
  | { readonly at: 'reading'; readonly name: string; readonly share: number }
  | { readonly at: 'open'; readonly opened: OpenRecording; readonly moment: ReplayFrame };

export class ReplaySession {
  state = $state.raw<ReplayState>({ at: 'empty' });
  problem = $state<string | null>(null);

  #publisher = new Publisher(() => this.#draw());

  start(): void {
    this.#publisher.start();
  }

  stop(): void {
    this.#publisher.stop();
  }

  /** If the new file can't be read, the current one stays open. */
  async open(file: File): Promise<void> {
    await this.#read(file.name, async () => file);
  }

  /** Opens a simulated run, if the address's hash names one. */
  async simulate(hash: string): Promise<void> {
    const params = new URLSearchParams(hash.slice(1));
    const [assumed, run] = [assumedIn((name) => params.get(name)), Number(params.get('run'))];
    if (assumed === null || !Number.isSafeInteger(run)) return;
    const name = `${Object.values(assumed).join(', ')}: run ${run}`;
    await this.#read(name, async () => {
      const simulator = await import('../loading/simulator.ts').catch(() => null);
      return simulator && simulator.recordingOfRun(assumed, run);
    });
  }

  async #read(name: string, fileOf: () => Promise<Blob | null>): Promise<void> {
    const before = this.state;
    const fail = (reason: string) => {
      this.problem = `${name} could not be opened. ${reason}`;
      this.state = before.at === 'open' ? before : { at: 'empty' };
    };
    this.problem = null;
    this.state = { at: 'reading', name, share: 0 };
    try {
      const file = await fileOf();
      const imported = file && (await importTrace(file, (share) => (this.state = { at: 'reading', name, share })));
      if (!imported?.ok || imported.traceIndex.span === null) return fail(failureText(imported));
      const { head, traceIndex, names, lessons } = imported;
      const lesson = await ReplayedLesson.of(lessons, traceIndex, names);
      const opened = new OpenRecording(name, head, traceIndex, names, lesson.labs.length > 0 ? lesson : null);
      this.state = { at: 'open', opened, moment: opened.moment() };
      if (!lesson.isComplete) this.problem = LABS_LEFT_OUT;
    } catch (error) {
      reportError(error);
      fail('This page couldn’t read it. Try again, or export it once more.');
    }
  }

  control(act: (playback: Playback) => void): void {
    if (this.state.at !== 'open') return;
    act(this.state.opened.playback);
    this.#publisher.publishNextFrame();
  }

  #draw(): void {
    const { state } = this;
    if (state.at !== 'open') return;
    const { position, playing, speed } = state.opened.playback;
    const { moment } = state;
    if (moment.at === position && moment.playing === playing && moment.speed === speed) return;
    this.state = { ...state, moment: state.opened.moment() };
    if (playing) this.#publisher.soon();
  }
}

function failureText(imported: Imported | null): string {
  if (imported === null) return 'The server does not answer: try again when it does.';
  return imported.ok ? 'There are no events in this recording.' : imported.problem;
}
