import * as v from 'valibot';
import { vi } from 'vitest';
import { measurementRows } from '#client/views/round/format-measurement.ts';
import { answerFeedback } from '#client/pages/student/lab/own-result.ts';
import { timePictureOf } from '#client/views/timeline/time-picture.ts';
import { ReplayedActivity } from '#client/session/replay/replayed-activity.ts';
import { endRound } from '#src/lesson/observer/round-end.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import type { RoundProgress } from '#src/lesson/lab-kit/director.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/question.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { hasGroups } from '#src/lesson/lab-kit/players.ts';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { type Round, RoundState } from '#src/lesson/lab-kit/round.ts';
import { type AppliedRules, storyOf } from '#src/lesson/lab-kit/story.ts';
import { NOTHING_IMAGINED } from '#src/lesson/lab-kit/telling.ts';
import { textOf, type Words } from '#src/room/slides/words.ts';
import { recordedActivitySchema } from '#src/room/activity/activity-schema.ts';
import { type LabWithResult, BLANK_LAB, withResult } from '#src/room/activity/activity.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';
import { type RoundConditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import { timelineOfRun } from '#src/course/system-models/timeline.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { changeStory } from '#src/lesson/lab-kit/change-story.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { playedRound, votedView } from '#src/lesson/observer/voted-view.ts';
import { Votes } from '#src/lesson/lab-kit/votes.ts';
import { guardedLab } from './course-lab.ts';

/**
 * Plays a round in the simulator, and then ends it at many moments: each time, the teacher's page only knows the events
 * up to then. The pages' own code makes the result, and everything that they show of it.
 */

export interface Plan extends Pick<RoundConditions, 'actions' | 'inTeams'> {
  readonly variant: string;
  /** At least as many as the lab's groups need. */
  readonly nodes: number;
  readonly seed: number;
  /** How often the round is ended within each step, besides at its beginning. */
  readonly endsPerStep: number;
  /** The events of the node in this place only arrive by the next moment, as from a busy phone. */
  readonly lagging?: number;
  /** The page never gets the first half of the messages, as if it had been reloaded. */
  readonly isReloaded?: boolean;
  /** Saves the time for ending each moment again without some of the nodes. */
  readonly nobodyLeaves?: boolean;
}

export interface Findings {
  /** One sentence for each kind of trouble, with the first moment that had it. */
  readonly problems: readonly string[];
  readonly endings: number;
  readonly pictures: number;
  /** The result at each moment, if nobody has left. */
  readonly results: readonly LabWithResult[];
}

/** The teacher's page after it has got this many events. */
interface Moment {
  readonly events: number;
  readonly progress: RoundProgress;
}

/** What is left of a missing value in a sentence. A name that is missing leaves two spaces, or one at an end. */
const HOLE = /undefined|NaN|Infinity|\bnull\b|\[object| {2}|^ | [.,:]|\b0 of 0\b/;

export async function endEverywhere(name: string, plan: Plan): Promise<Findings> {
  const problems = new Map<string, string>();
  let where = 'while it was played';
  const complain = (problem: string) => void (problems.has(problem) || problems.set(problem, where));
  const complainOf = (error: unknown) => complain((error as Error).stack!.split('\n', 2).join(''));
  // The pages catch what a lab throws, and report it like this.
  vi.stubGlobal('reportError', complainOf);
  const lab = withSystemModels(await guardedLab(name));
  const results: LabWithResult[] = [];
  let [endings, pictures] = [0, 0];
  try {
    const played = record(lab, plan);
    checkEveryRole(lab, played, complain);
    const page = new Page(lab, played, plan);
    for (const moment of momentsOf(played, plan.endsPerStep)) {
      page.advanceTo(moment);
      for (const [who, leavers] of plan.nobodyLeaves ? [['nobody', []] as const] : page.waysToLeave()) {
        where = `step ${moment.progress.step}, after ${moment.events} events, ${who} left`;
        try {
          const activity = await page.end(leavers, complain);
          endings += 1;
          if (activity.slides) pictures += 1;
          if (leavers.length === 0) results.push(activity);
        } catch (error) {
          complainOf(error);
        }
      }
    }
  } finally {
    vi.unstubAllGlobals();
  }
  const [first] = results;
  if (first?.phase === 'result' && (first.measures?.length || Object.keys(first.own).length > 0))
    problems.set(`A round that hasn’t begun has a result: ${first.result}`, 'at its beginning');
  const about = JSON.stringify(plan);
  return { problems: [...problems].map(([problem, at]) => `${problem} (${at}; ${about})`), endings, pictures, results };
}

interface Played {
  readonly round: Round;
  readonly events: readonly TraceEvent[];
  /** Whenever the teacher's page looked. */
  readonly looks: readonly Moment[];
  readonly nameOf: (id: NodeId) => string;
}

function record(lab: TeamLab, { variant, seed, nodes, ...plan }: Plan): Played {
  const settings = { ...defaultSettings(lab), ...lab.variants[variant] };
  const events: TraceEvent[] = [];
  const looks: Moment[] = [];
  let round!: Round;
  const { nameOf } = playRound(lab, settings, seed, {
    ...plan,
    nodes: Math.max(nodes, sumOf(fixedSizesOf(lab, settings))),
    reportLossShare: 0,
    isBrief: true,
    onEvent: (event) => void ((!('protocol' in event) || event.protocol === lab.name) && events.push(event)),
    onProgress: (now, progress) => {
      round = now;
      looks.push({ events: events.length, progress });
    },
  });
  return { round, events, looks, nameOf };
}

/** The beginning of each step, moments that are spread over its events, and the end of the round. */
function momentsOf({ looks, events }: Played, endsPerStep: number): Moment[] {
  const beginnings = looks.filter(({ progress }, i) => progress.step !== looks[i - 1]?.progress.step);
  const within = beginnings.flatMap(({ events: from, progress: { step } }, i) => {
    const to = beginnings[i + 1]?.events ?? events.length;
    return Array.from({ length: endsPerStep + 1 }, (_, nth) => {
      const count = Math.floor(from + ((to - from) * nth) / (endsPerStep + 1));
      const { progress } = looks.findLast((look) => look.events <= count && look.progress.step === step)!;
      return { events: count, progress };
    });
  });
  return [...within, { events: events.length, progress: looks.at(-1)!.progress }];
}

/** A student's page shows its node's role anew after every report. */
function checkEveryRole(lab: TeamLab, { round, events, nameOf }: Played, complain: (problem: string) => void): void {
  const roundState = new RoundState(lab, round);
  for (const event of events) {
    roundState.add(event);
    const self = event.type === 'annotation' && roundState.playerView(event.node);
    if (!self) continue;
    const shown = lab.look.role(self, round.settings, nameOf);
    for (const hole of holesIn(shown)) complain(`a student’s role: ${hole}`);
  }
}

/** What the teacher's page knows, and what all pages make of it. */
class Page {
  readonly #lab: TeamLab;
  readonly #played: Played;
  readonly #lagging: NodeId | undefined;
  readonly #reloadedAt: Milliseconds;
  readonly #trace = new TraceIndex();
  /** All but messages, which say nothing about a node's state. */
  readonly #events: TraceEvent[] = [];
  readonly #rules: AppliedRules[] = [];
  #late: TraceEvent[] = [];
  #moment: Moment = { events: 0, progress: BLANK_LAB };
  #now: Milliseconds = 0;

  constructor(lab: TeamLab, played: Played, { lagging, isReloaded = false }: Plan) {
    this.#lab = lab;
    this.#played = played;
    this.#reloadedAt = isReloaded ? played.events[played.events.length >> 1]!.at : 0;
    this.#lagging = lagging === undefined ? undefined : played.round.groups[0]!.at(lagging);
  }

  advanceTo(moment: Moment): void {
    const events = this.#played.events.slice(this.#moment.events, moment.events);
    const arrived = [...this.#late, ...events.filter(({ node }) => node !== this.#lagging)];
    this.#late = events.filter(({ node }) => node === this.#lagging);
    for (const event of arrived) {
      const isMessage = 'protocol' in event && event.type !== 'annotation';
      if (!isMessage) this.#events.push(event);
      if (!isMessage || event.at >= this.#reloadedAt) this.#trace.add(event);
    }
    this.#moment = moment;
    this.#now = events.at(-1)?.at ?? this.#now;
    const { links } = moment.progress;
    if (this.#rules.at(-1)?.links !== links) this.#rules.push({ at: this.#now, links });
  }

  /** Nobody, and for each role: its first node, its last one, all but one, and all. */
  waysToLeave(): ReadonlyMap<string, readonly NodeId[]> {
    const { round, nameOf } = this.#played;
    const roundState = this.#stateOf(round);
    const roles = new Map<string, NodeId[]>();
    for (const id of round.groups.flat()) {
      const { title } = this.#lab.look.role(roundState.playerView(id)!, round.settings, nameOf);
      roles.set(title, [...(roles.get(title) ?? []), id]);
    }
    const ways = [...roles.values()].flatMap((ids) => [ids.slice(0, 1), ids.slice(-1), ids.slice(1), ids]);
    return new Map([[], ...ways].map((ids) => [ids.map(nameOf).join(', ') || 'nobody', ids]));
  }

  /** Presses ‘End it now’. If the round can't end without those who left, it stays as it is. */
  async end(leavers: readonly NodeId[], complain: (problem: string) => void): Promise<LabWithResult> {
    const [lab, trace, rules] = [this.#lab, this.#trace, this.#rules];
    const { round, nameOf } = this.#played;
    const playing = this.#activityWithout(leavers);
    const roundState = this.#stateOf(playing);
    const groups = roundState.groups();
    const nodes = round.groups.flat().map((id) => ({ id, name: nameOf(id), isSimulated: false }));
    const check = (page: string, shown: unknown) => holesIn(shown).forEach((hole) => complain(`${page}: ${hole}`));
    check(
      'the teacher’s page',
      votedView({ lab, activity: playing, roundState, votes: new Votes(), nodes, rounds: [] }),
    );
    if (!hasGroups(groups)) return playing;

    // ‘What if …?’ and ‘Try it’ also ask for the story of a round that got stuck.
    const story = storyOf({ ...round, lab, trace, rules, nameOf }, groups, (group, history) =>
      changeStory(group, history, [], null, null, lab.look.stateLabel),
    );
    if (story) check('the time diagram', timePictureOf(story, { widthPx: 1_000 }));

    const tell = async (run: number) => cachedTimelineOfRun(round.settings as Assumptions, run);
    const { outcome } = await endRound({
      lab,
      activity: playing,
      groups,
      trace,
      rules,
      cast: nodes.map(({ id, name }) => ({ id, name })),
      imagine: NOTHING_IMAGINED,
      timelineOfRun: tell,
      onError: (error) => reportError(error),
    });
    // If the server refused it, the round would never end.
    const sent: unknown = JSON.parse(JSON.stringify({ ...playing, phase: 'result', links: [], ...outcome }));
    const activity = v.parse(recordedActivitySchema, sent) as LabWithResult;

    const view = votedView({ lab, activity, roundState, votes: new Votes(), nodes, rounds: [] });
    check('the teacher’s page', view);
    check('the saved lesson', measurementRows([playedRound(view, lab, this.#now)]));
    const [chosen] = activity.question!.answers as [string];
    const rightAnswers = view.answers.flatMap(({ text, isRight }) => (isRight ? text : []));
    check('a student’s page', [
      activity.own,
      answerFeedback({ chosen, rightAnswers, outcome: activity.outcome, answerCounts: null }),
    ]);
    if (leavers.length === 0) {
      const turns = [playing, activity].map((each, i) => ({
        at: this.#now + i,
        state: { activity: each, simulatedIds: [] },
      }));
      const names = new Map(nodes.map(({ id, name }) => [id, name]));
      const replay = await ReplayedActivity.load(turns as never, trace, names);
      if (!replay.isComplete) complain('the replay leaves the round out');
      check('the replay', [replay.viewAt(this.#now), replay.viewAt(Infinity)]);
    }
    return activity;
  }

  #activityWithout(leavers: readonly NodeId[]): LabWithResult {
    const { round } = this.#played;
    const { progress } = this.#moment;
    const size = round.groups[0]!.length;
    const { setup, question: text, answers } = this.#lab.question(round.settings, size);
    return {
      ...withResult(BLANK_LAB),
      ...round,
      ...progress,
      lab: this.#lab.name,
      phase: 'play',
      settings: round.settings as { [name: string]: Json },
      size,
      question: { title: this.#lab.title, setup, text, answers: answers.map(answerTextOf) },
      gone: [...new Set([...progress.gone, ...leavers])],
    };
  }

  #stateOf(round: Round): RoundState {
    const roundState = new RoundState(this.#lab, round);
    for (const event of this.#events) roundState.add(event);
    return roundState;
  }
}

const runs = new Map<string, Timeline>();

function cachedTimelineOfRun(assumed: Assumptions, run: number): Timeline {
  const key = `${JSON.stringify(assumed)} ${run}`;
  if (!runs.has(key)) runs.set(key, timelineOfRun(assumed, run));
  return runs.get(key)!;
}

/** Texts with a hole in them, and numbers that aren't any. What nodes reported is shown as it is. */
function holesIn(value: unknown, path = ''): string[] {
  if (typeof value === 'string') return HOLE.test(value) ? [`${path} is ‘${value}’`] : [];
  if (typeof value === 'number') return Number.isFinite(value) ? [] : [`${path} is ${value}`];
  if (typeof value !== 'object' || value === null) return [];
  const isSentence =
    Array.isArray(value) && value.some((part) => typeof part === 'string') && value.some((part) => part?.node);
  if (isSentence) return holesIn(textOf(value as Words, String), path);
  return Object.entries(value).flatMap(([key, each]) =>
    key === 'fact' ? [] : holesIn(each, Array.isArray(value) ? path : `${path}.${key}`),
  );
}
