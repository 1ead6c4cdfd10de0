import {
  textOf,
  type AnyLab,
  type AnyLabTypes,
  type Chart,
  type Group,
  type Groups,
  type PlayerView,
} from '../lab-kit/lab.ts';
import { finishedGroups, scriptOf } from '../lab-kit/director.ts';
import { brokenProperties } from '../lab-kit/property.ts';
import { measured } from '../lab-kit/measure.ts';
import type { RoundState } from '../lab-kit/round.ts';
import { answersOf, countsOf, type Settings, valueText, variantOf } from '../lead/question.ts';
import type { Lesson, Measurement } from '../../room/lesson/lesson.ts';
import { MAX_LESSON_TEXT } from '../../room/lesson/lesson-schema.ts';
import { shortened } from '../../node/trace/shortened.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Cell, Dots, Plot, Table } from './charts.ts';
import type { Fact, TeacherLessonView } from './lesson-view.ts';
import type { ObservedNode } from './observed.ts';
import { teamNameOf } from '../lab-kit/team-name.ts';
import { type PlayedRound, ROUND_FIELDS, type RoundResult } from './played-round.ts';

export interface LessonNow {
  readonly lab: AnyLab;
  readonly lesson: Lesson;
  readonly notes: RoundState;
  readonly nodes: readonly (Pick<ObservedNode, 'id' | 'name' | 'isClassmate'> & Partial<Pick<ObservedNode, 'state'>>)[];
  readonly formerNameOf?: (id: NodeId) => string | undefined;
  /** The players without whom an earlier round of this question couldn't go on. */
  readonly lost?: readonly NodeId[];
  /** Whether the class waits for the answers of simulated students, too. */
  readonly doClassmatesAnswer?: boolean;
  readonly rounds: readonly PlayedRound[];
}

/** Works out the teacher's view of the open lab, from the lesson's state and what the nodes have reported. */
export function leadView({
  lab,
  lesson,
  notes,
  nodes,
  formerNameOf,
  lost = [],
  doClassmatesAnswer = false,
  rounds,
}: LessonNow): TeacherLessonView {
  const given = answersOf(notes, lesson);
  const students = nodes.filter(({ isClassmate }) => doClassmatesAnswer || !isClassmate);
  // Nobody waits for the answer of a page that is asleep, or that isn't linked.
  const people = students.filter(
    ({ id, state }) => given.has(id) || (state !== 'asleep' && state !== 'joining' && state !== null),
  );
  const counts = lesson.answers ?? countsOf(notes, lesson);
  const { before = '', ask = '' } = lesson.question ?? {};
  const nodeOf = (id: NodeId) => nodes.find((node) => node.id === id);
  const nameOf = (id: NodeId) => nodeOf(id)?.name ?? '';
  const groups = notes.groups();
  const isOver = lesson.phase === 'result';
  const isAsleep = (id: NodeId) => nodeOf(id)?.state === 'asleep';
  const namesOf = (ids: readonly NodeId[]) => ids.map((id) => nodeOf(id)?.name ?? formerNameOf?.(id) ?? 'Somebody');
  const isPlaying = lesson.phase === 'play';
  const finished = isPlaying && lesson.question !== null ? finishedGroups(lab, lesson, notes).flat() : [];
  const done = new Set(finished.map(({ id }) => id));
  const players = isPlaying ? groups.flat().flatMap(({ id }) => (done.has(id) ? [] : id)) : [];
  const cast = new Set(lesson.groups.flat());
  const choosers = lesson.phase === 'play' ? notes.open.filter(({ id }) => !isAsleep(id)) : [];
  const open = lesson.phase === 'ask' ? people.filter(({ id }) => !given.has(id)) : [];
  const authors = groups.flat().filter(({ ownCode }) => ownCode !== null);
  const measures = isOver ? (lesson.measures ?? measurementsOf(lab, lesson, groups)) : [];
  const isCounted = !lesson.isDisturbed && authors.length === 0;
  const played = { ...lesson, isCounted };
  // A run in the simulator has no question and no script.
  const script = lesson.question ? scriptOf(lab, lesson.settings) : [];
  const isSecret = (question: string) => lab.choices?.[question]?.isSecret === true;
  const choosersAmong = (ids: readonly NodeId[]) => {
    const asked = choosers.filter(({ id }) => ids.includes(id));
    const named = new Set(asked.flatMap(({ id, question }) => (isSecret(question) ? [] : id)));
    return [...namesOf([...named]), ...(asked.some(({ question }) => isSecret(question)) ? ['somebody'] : [])];
  };
  const awaitedAmong = (ids: readonly NodeId[]) => [
    ...namesOf(ids.filter((id) => isAsleep(id) && players.includes(id))),
    ...choosersAmong(ids),
  ];
  const cardOf = (group: Group<AnyLabTypes>) => ({
    name: teamNameOf(lesson.groups, group[0].id, lab.groups !== undefined),
    live: lab.live?.(group, lesson.settings) ?? null,
    waitingFor: awaitedAmong(group.map(({ id }) => id)),
    isDone: lesson.step > 0 && (script[lesson.step]?.until(group) ?? false),
  });
  return {
    name: lab.name,
    title: lab.title,
    shares: lab.uses?.board === true,
    focus: lab.focus?.(lesson.settings) ?? null,
    players: lesson.groups,
    variant: variantOf(lab, lesson.settings),
    phase: lesson.phase,
    round: lesson.number,
    before,
    ask,
    settings: lesson.settings,
    size: lesson.size,
    teams: lab.groups ? 0 : lesson.teams.length,
    answers: lab.question(lesson.settings, lesson.size).answers.map((answer) => {
      const text = textOf(answer);
      return { text, count: counts[text] ?? 0, isRight: typeof answer !== 'string' };
    }),
    answered: Object.values(counts).reduce((sum, count) => sum + count, 0),
    of: people.length,
    simulated: nodes.length - students.length,
    away: students.length - people.length,
    missing: open.map(({ name }) => name),
    choosers: choosers.map(({ id }) => id),
    waitingFor: choosersAmong([...cast]),
    sleepers: namesOf(players.filter(isAsleep)),
    otherSleepers: nodes.flatMap(({ id, name, state }) => (state === 'asleep' && !cast.has(id) ? name : [])),
    dropouts: namesOf(lesson.gone),
    startedOverWithout: namesOf(lost),
    steps: script.map(({ label: says, howFar }, index) => ({
      says,
      progress: howFar && groups[0] ? howFar(groups[0]) : null,
      isDone: isOver || index < lesson.step,
    })),
    groups: groups.map((group) =>
      group.map((seen) => ({
        id: seen.id,
        name: nameOf(seen.id),
        isClassmate: nodeOf(seen.id)?.isClassmate ?? false,
        badge: shortened(lab.badge?.(seen.reported) ?? '') || null,
        part: shortened(lab.role(seen, lesson.settings, nameOf).title),
        revealed: isOver ? (lab.reveals?.(seen.secret) ?? null) : null,
        fact: factOf(seen),
      })),
    ),
    cards: lesson.phase === 'play' ? groups.map(cardOf) : [],
    pairs: groups.flatMap((group) =>
      (lab.links?.(group, lesson.settings) ?? []).map(({ from, to }) => [from, to] as const),
    ),
    isDisturbed: lesson.isDisturbed,
    sharedBy: lesson.code?.by ?? null,
    authors: lesson.code ? [] : authors.map(({ id }) => ({ id, name: nameOf(id) })),
    isCounted,
    canEnd: lesson.phase !== 'play' || groups.length > 0,
    result: lesson.result,
    story: lesson.story,
    unfolding: null,
    recorded: lesson.recorded,
    endings: lesson.endings.map((ending) => ({ ...ending, names: lesson.groups[ending.team]!.map(nameOf) })),
    outcome: lesson.outcome,
    broken: lesson.broken,
    concept: isOver ? (lab.concept?.(lesson.settings) ?? null) : null,
    why: lab.explanation,
    again: Object.entries(lab.variants).map(([says, settings]) => ({ says, settings })),
    measures,
    plot: isOver && lab.chart?.kind !== 'table' ? plotOf(lab, played, groups, measures, rounds) : null,
    dots: isOver ? dotsOf(lab, groups) : null,
    table: isOver ? tableOf(lab, played, measures, rounds) : null,
    run: isOver ? runOf(lab, lesson, groups) : null,
  };
}

export function playedRound(view: TeacherLessonView, lab: AnyLab, at: Milliseconds): PlayedRound {
  const kept = Object.fromEntries(ROUND_FIELDS.map((field) => [field, view[field]])) as unknown as RoundResult;
  const about = Object.entries(lab.settings as Settings).map(
    ([setting, { label, of }]) => [label, valueText(view.settings[setting]!, of)] as const,
  );
  return { ...kept, at, about };
}

/** The newest report: everything that was reported at the same time. */
function factOf({ reported, at }: PlayerView<AnyLabTypes>): Fact | null {
  const times = at as { readonly [field: string]: Milliseconds };
  const newest = Math.max(...Object.values(times));
  const fields = Object.keys(reported).filter((field) => times[field] === newest);
  return fields.length === 0 ? null : Object.fromEntries(fields.map((field) => [field, reported[field]]));
}

/**
 * A round's result. If `isEarly`, the teacher didn't wait for the last step, so the round confirms no answer, and isn't
 * in the plots.
 */
export function resultOf(
  lab: AnyLab,
  lesson: Pick<Lesson, 'settings' | 'question' | 'isDisturbed'>,
  groups: Groups<AnyLabTypes>,
  isEarly: boolean,
): Pick<Lesson, 'result' | 'outcome' | 'broken' | 'measures' | 'own' | 'isDisturbed'> {
  const { settings, question } = lesson;
  const result = lab.result(groups, settings);
  const own = groups.flatMap((group) =>
    group.flatMap((seen) => {
      const text = lab.personalResult?.(seen, group) ?? null;
      return text === null ? [] : [[seen.id, shortened(text, MAX_LESSON_TEXT)] as const];
    }),
  );
  const shown = lab.outcome(groups, settings);
  return {
    // The room's state rejects long texts, and a node's report could make this one long.
    result: shortened(isEarly ? `Ended early. ${result}` : result, MAX_LESSON_TEXT),
    // If somebody has left, the outcome may not be one of the answers.
    outcome: !isEarly && question?.answers.includes(shown) ? shown : null,
    // A round that ended early can only have broken an ‘always’ property.
    broken: brokenProperties(lab, settings, groups).flatMap(({ kind, name }) =>
      isEarly && kind !== 'always' ? [] : name,
    ),
    isDisturbed: isEarly || lesson.isDisturbed,
    measures: measurementsOf(lab, lesson, groups),
    own: Object.fromEntries(own),
  };
}

function measurementsOf(
  lab: AnyLab,
  { settings }: Pick<Lesson, 'settings'>,
  groups: readonly Group<AnyLabTypes>[],
): readonly Measurement[] {
  return Object.entries(lab.measures).flatMap(([name, measure]) => {
    const found = measured(measure, settings, groups);
    if (found === null || !Number.isFinite(found.value)) return [];
    const { value, theory } = found;
    return { name, label: measure.label, isShare: 'share' in measure, value, theory };
  });
}

function dotsOf({ chart }: AnyLab, groups: readonly Group<AnyLabTypes>[]): Dots | null {
  if (chart?.kind !== 'dots') return null;
  const { x, y, of } = chart;
  return { x, y, all: groups.flatMap((group) => group.flatMap((self) => of(self, group) ?? [])) };
}

/** Each cell shows the newest round with its settings. */
function tableOf(
  { name, settings: all, measures: measured, chart: table }: AnyLab,
  { settings, number, isCounted: isNowCounted }: Lesson & Pick<TeacherLessonView, 'isCounted'>,
  measures: readonly Measurement[],
  rounds: readonly PlayedRound[],
): Table | null {
  if (table?.kind !== 'table') return null;
  const axisOf = (setting: PropertyKey) => {
    const { label, of } = (all as Settings)[String(setting)]!;
    return { setting: String(setting), label, of, values: of.map((value) => valueText(value, of)) };
  };
  const [row, outer, inner] = [axisOf(table.rows), axisOf(table.columns[0]), axisOf(table.columns[1])];
  const before = rounds.filter((round) => round.name === name && round.round !== number && round.isCounted !== false);
  const played = isNowCounted ? [...before, { settings, measures }] : before;
  const cell = (at: Cell['settings']): Cell => {
    const isHere = (some: Cell['settings']) => Object.entries(at).every(([setting, value]) => some[setting] === value);
    const found = played.findLast((round) => isHere(round.settings));
    return { settings: at, measures: found?.measures ?? null, isNow: isHere(settings) };
  };
  return {
    figures: Object.values(measured).map(({ label }) => label),
    columns: [outer, inner],
    rows: row.of.map((value, i) => ({
      says: row.values[i]!,
      cells: outer.of.flatMap((first) =>
        inner.of.map((second) => cell({ [row.setting]: value, [outer.setting]: first, [inner.setting]: second })),
      ),
    })),
  };
}

/** A simulated run to replay, with everything that determines it. */
function runOf(lab: AnyLab, { settings }: Lesson, [all]: readonly Group<AnyLabTypes>[]): TeacherLessonView['run'] {
  const run = all ? (lab.uses?.simulator?.runToShow(all) ?? null) : null;
  if (run === null) return null;
  return { says: run.label, query: { ...settings, run: String(run.number) } };
}

/**
 * Plots the measures that have a theory and are of the first one's kind (shares or numbers). The x-axis is the only
 * setting that has changed since an earlier round, or else the first.
 */
function plotOf(
  lab: AnyLab,
  { settings, number, isCounted: isNowCounted }: Lesson & Pick<TeacherLessonView, 'isCounted'>,
  groups: readonly Group<AnyLabTypes>[],
  measures: readonly Measurement[],
  rounds: readonly PlayedRound[],
): Plot | null {
  if (lab.chart?.kind === 'bars') return barsOf(lab.chart, measures);
  const all = lab.settings as Settings;
  const before = rounds.filter(
    ({ name, round, isCounted }) => name === lab.name && round !== number && isCounted !== false,
  );
  const differs = (round: PlayedRound) => Object.keys(all).filter((name) => round.settings[name] !== settings[name]);
  const last = before.findLast((round) => differs(round).length === 1);
  const axis = last ? differs(last)[0] : Object.keys(all)[0];
  if (axis === undefined) return null;
  const { label, of } = all[axis]!;
  const played = [
    ...before.filter((round) => differs(round).every((name) => name === axis)),
    ...(isNowCounted ? [{ round: number, settings, measures }] : []),
  ];
  const known = Object.entries(lab.measures).filter(([, { theory }]) => theory !== undefined);
  const isShare = known[0] !== undefined && 'share' in known[0][1];
  const lines = known.flatMap(([name, measure]) => {
    if ('share' in measure !== isShare) return [];
    const theory = of.map((value) => {
      const each = groups.flatMap(({ length }) => measure.theory!({ ...settings, [axis]: value }, length) ?? []);
      return each.length === 0 ? null : each.reduce((sum, one) => sum + one, 0) / each.length;
    });
    // A line needs two points.
    if (theory.filter((value) => value !== null).length < 2) return [];
    const dots = played.flatMap((round) => {
      const found = round.measures.find((each) => each.name === name);
      if (found === undefined) return [];
      const at = of.indexOf(round.settings[axis]!);
      return { at, value: found.value, isNow: round.round === number };
    });
    return { label: measure.label, theory, dots };
  });
  const values = of.map((value) => valueText(value, of));
  // What doesn't depend on the setting needs no plot.
  const isFlat = lines.every(({ theory }) => new Set(theory).size === 1);
  return isFlat ? null : { isShare, axis: label, values, lines };
}

function barsOf(
  { label, of }: Extract<Chart<AnyLabTypes>, { kind: 'bars' }>,
  measures: readonly Measurement[],
): Plot | null {
  const found = measures.filter(({ name }) => name in of);
  if (found.length === 0) return null;
  const dots = found.map(({ value }, at) => ({ at, value, isNow: true }));
  const line = { label, theory: found.map(({ theory }) => theory), dots };
  return { isShare: found[0]!.isShare, axis: '', values: found.map(({ name }) => of[name]!), lines: [line] };
}
