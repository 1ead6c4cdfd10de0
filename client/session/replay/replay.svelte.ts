import { parseAssumptions } from '#src/lesson/lab-kit/system-models.ts';
import type { TraceFileHead } from '#src/node/trace/file/trace-file.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { type ImportResult, importTrace } from './import-trace.ts';
import { Playback, type Speed, SPEEDS } from './playback.ts';
import { Publisher } from '../publishing/publisher.ts';
import { ReplayedActivity } from './replayed-activity.ts';
import { replayMoment, type ClassMoment } from '#src/lesson/observer/class-moment.ts';
import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';

/** The state of the replay page, which opens a recorded lesson or a simulated run and plays it back. */

/** Recordings shorter than this start at the slowest speed, or they would be over before anybody saw them. */
const SHORT_RECORDING_MS: Milliseconds = 5_000;

const LABS_LEFT_OUT_TEXT =
  'Some labs in this recording are left out, because they’re damaged or this page can’t load them. You can still watch the nodes and their messages.';

/** What the page draws at one position of the playback. */
export interface ReplayFrame {
  readonly position: Milliseconds;
  readonly isPlaying: boolean;
  readonly speed: Speed;
  /** The nodes and links, as they were at that time. */
  readonly classMoment: ClassMoment;
  /** The lab or question that was open at that time, if any. */
  readonly activity: TeacherActivityView | null;
  readonly live: LiveView | null;
}

export class OpenRecording {
  readonly name: string;
  /** The file's first line, with the room and the time of the export. */
  readonly head: TraceFileHead;
  readonly traceIndex: TraceIndex;
  readonly playback: Playback;
  /** The labs and the live class of the recording. Null if it has neither. */
  readonly activity: Pick<ReplayedActivity, 'viewAt' | 'labs' | 'live'> | null;
  #nodeNames: ReadonlyMap<NodeId, string>;

  constructor(
    name: string,
    head: TraceFileHead,
    traceIndex: TraceIndex,
    names: ReadonlyMap<NodeId, string>,
    activity: OpenRecording['activity'] = null,
  ) {
    this.activity = activity;
    this.name = name;
    this.head = head;
    this.traceIndex = traceIndex;
    this.#nodeNames = names;
    this.playback = new Playback(traceIndex, () => performance.now());
    const { startTime, endTime } = this.playback;
    if (endTime - startTime < SHORT_RECORDING_MS) this.playback.setSpeed(SPEEDS[0]);
  }

  currentFrame(): ReplayFrame {
    const { position, isPlaying, speed } = this.playback;
    return {
      position,
      isPlaying,
      speed,
      classMoment: replayMoment(this.traceIndex, this.#nodeNames, position, this.head.faces),
      activity: this.activity?.viewAt(position) ?? null,
      live: this.activity?.live?.viewAt(position) ?? null,
    };
  }
}

export type ReplayState =
  | { readonly status: 'empty' }
  | { readonly status: 'reading'; readonly name: string; readonly progress: number }
  | { readonly status: 'open'; readonly recording: OpenRecording; readonly frame: ReplayFrame };

export class ReplaySession {
  state = $state.raw<ReplayState>({ status: 'empty' });
  /** A sentence that says why a file, or a part of it, could not be opened. */
  problem = $state<string | null>(null);

  #redrawThrottle = new Publisher(() => this.#updateFrame());
  #catchUpTimer: ReturnType<typeof setTimeout> | undefined;

  start(): void {
    this.#redrawThrottle.start();
  }

  stop(): void {
    this.#redrawThrottle.stop();
    clearTimeout(this.#catchUpTimer);
  }

  /** If the new file can't be read, the current one stays open. */
  async open(file: File): Promise<void> {
    await this.#read(file.name, async () => file);
  }

  /** Opens a simulated run, if the URL's hash gives the system model's assumptions and the number that determine it. */
  async openSimulatedRun(hash: string): Promise<void> {
    const params = new URLSearchParams(hash.slice(1));
    const [assumptions, runNumber] = [parseAssumptions((name) => params.get(name)), Number(params.get('run'))];
    if (assumptions === null || !Number.isSafeInteger(runNumber)) return;
    const name = `${Object.values(assumptions).join(', ')}: run ${runNumber}`;
    await this.#read(name, async () => {
      const simulator = await import('../loading/simulator.ts').catch(() => null);
      return simulator && simulator.recordingOfRun(assumptions, runNumber);
    });
  }

  async #read(name: string, getFile: () => Promise<Blob | null>): Promise<void> {
    const previousState = this.state;
    const fail = (reason: string) => {
      this.problem = `${name} could not be opened. ${reason}`;
      this.state = previousState.status === 'open' ? previousState : { status: 'empty' };
    };
    this.problem = null;
    this.state = { status: 'reading', name, progress: 0 };
    try {
      const file = await getFile();
      const imported =
        file && (await importTrace(file, (progress) => (this.state = { status: 'reading', name, progress })));
      if (!imported?.ok || imported.traceIndex.timeRange === null) return fail(failureText(imported));
      const { head, traceIndex, names, activities } = imported;
      const activity = await ReplayedActivity.load(activities, traceIndex, names, head.faces);
      const recording = new OpenRecording(name, head, traceIndex, names, activity.labs.length > 0 ? activity : null);
      this.state = { status: 'open', recording, frame: recording.currentFrame() };
      this.#catchUp(recording);
      if (!activity.isComplete) this.problem = LABS_LEFT_OUT_TEXT;
    } catch (error) {
      reportError(error);
      fail('This page couldn’t read it. Try again, or export it once more.');
    }
  }

  /** Plays, pauses or moves the open recording, and redraws. */
  control(action: (playback: Playback) => void): void {
    if (this.state.status !== 'open') return;
    action(this.state.recording.playback);
    this.#redrawThrottle.publishNextFrame();
  }

  #updateFrame(): void {
    const { state } = this;
    if (state.status !== 'open') return;
    const { position, isPlaying, speed } = state.recording.playback;
    const { frame } = state;
    if (frame.position === position && frame.isPlaying === isPlaying && frame.speed === speed) return;
    this.state = { ...state, frame: state.recording.currentFrame() };
    if (isPlaying) this.#redrawThrottle.publishSoon();
    this.#catchUp(state.recording);
  }

  /** After a long jump, the live class's list takes some steps to get there. */
  #catchUp(recording: OpenRecording, hasStepped = false): void {
    clearTimeout(this.#catchUpTimer);
    if (this.state.status !== 'open' || this.state.recording !== recording) return;
    if (recording.activity?.live?.catchUp()) this.#catchUpTimer = setTimeout(() => this.#catchUp(recording, true));
    else if (hasStepped) this.state = { ...this.state, frame: recording.currentFrame() };
  }
}

function failureText(imported: ImportResult | null): string {
  if (imported === null) return 'The server does not answer: try again when it does.';
  return imported.ok ? 'There are no events in this recording.' : imported.problem;
}
