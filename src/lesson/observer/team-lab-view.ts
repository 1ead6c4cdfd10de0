import type { SettingsByName } from '../lab-kit/question.ts';
import type { TeamLab } from '../lab-kit/kinds.ts';
import type { AnyLabTypes } from '../lab-kit/protocol.ts';
import { type Chart, measured } from '../lab-kit/measure.ts';
import {
  type PlayerGroup,
  type PlayerGroups,
  type PlayerView,
  countedGroups,
  hasGroups,
  hasOwnCode,
} from '../lab-kit/players.ts';
import { finishedGroups, scriptOf } from '../lab-kit/director.ts';
import { brokenProperties } from '../lab-kit/property.ts';
import type { AskedChoice, RoundState } from '../lab-kit/round.ts';
import { settingValueText, variantOf } from '../lead/question.ts';
import { isQuote } from '../../room/slides/words.ts';
import type { LabWithResult, Measurement } from '../../room/activity/activity.ts';
import { MAX_ACTIVITY_TEXT_LENGTH } from '../../room/activity/activity-schema.ts';
import { shortened } from '../../node/trace/shortened.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TableCell, ScatterPlot, Plot, SettingsTable } from './charts.ts';
import type { LatestReport, TeacherActivityView } from './activity-view.ts';
import type { ObservedNode } from './observed.ts';
import { BODY, recordedBody } from '../lab-kit/label.ts';
import { teamPicture, withUnplugged } from '../lab-kit/live-pictures.ts';
import { ownResultsOf, factsOf } from '../lab-kit/telling.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { teamNameOf } from '../lab-kit/team-name.ts';
import type { PlayedRound } from './played-round.ts';
import { hasFixedSize } from '../lab-kit/group-size.ts';

/**
 * Works out what the teacher's page shows of a team lab's round, with its result and charts. `voted-view.ts` adds the
 * vote. A measure defines a number that a lab's round yields, and a measurement is its value in one round.
 */

export interface TeamLabInput {
  readonly activity: LabWithResult;
  readonly lab: TeamLab;
  readonly roundState: RoundState;
  readonly nodes: readonly (Pick<ObservedNode, 'id' | 'name' | 'isSimulated'> &
    Partial<Pick<ObservedNode, 'state' | 'face' | 'plugged' | 'present'>>)[];
  /** The name of a node that has left the room. */
  readonly formerNameOf?: (id: NodeId) => string | undefined;
  /** The players without whom an earlier round of this question couldn't go on. */
  readonly lostPlayers?: readonly NodeId[];
  /** The rounds that this class has finished, for the charts. */
  readonly rounds: readonly PlayedRound[];
  /** For the messages in the teams' pictures. A replay's trace goes on beyond `now`. */
  readonly traffic?: { readonly trace: TraceIndex; readonly now: Milliseconds; readonly isReplay?: true };
}

/** A message stays in a team's picture for this long, so that a class can read it. */
const MESSAGE_SHOWN_MS: Milliseconds = 3_000;

function recentMessages(
  lab: TeamLab,
  { trace, now }: NonNullable<TeamLabInput['traffic']>,
  links: TeamLabInput['activity']['links'],
) {
  const isHeld = (from: NodeId, to: NodeId) => links.some((link) => link.hold && link.from === from && link.to === to);
  return trace
    .flightsDuring(now - MESSAGE_SHOWN_MS, now)
    .filter(({ protocol }) => protocol === lab.name)
    .sort((a, b) => a.sentAt - b.sentAt)
    .map(({ from, to, kind: type, send, arrivesAt, givenUpAt }) => ({
      from,
      to,
      type,
      fate:
        isHeld(from, to) || (arrivesAt ?? givenUpAt) > now
          ? ('flying' as const)
          : arrivesAt === null
            ? ('lost' as const)
            : undefined,
      // Only the few that are drawn are parsed.
      get body() {
        return recordedBody(lab, type, send.detail?.[BODY]);
      },
    }));
}

export function teamLabView({
  lab,
  activity,
  roundState,
  nodes,
  formerNameOf,
  lostPlayers = [],
  rounds,
  traffic,
}: TeamLabInput) {
  const nodeOf = (id: NodeId) => nodes.find((node) => node.id === id);
  const nameOf = (id: NodeId) => nodeOf(id)?.name ?? '';
  const groups = roundState.groups();
  const isOver = activity.phase === 'result';
  const isAsleep = (id: NodeId) => nodeOf(id)?.state === 'asleep';
  const isUnplugged = (id: string) => nodeOf(id as NodeId)?.plugged === false && !isAsleep(id as NodeId);
  const namesOf = (ids: readonly NodeId[]) => ids.map((id) => nodeOf(id)?.name ?? formerNameOf?.(id) ?? 'Somebody');
  const isPlaying = activity.phase === 'play';
  const finished = isPlaying && activity.question !== null ? finishedGroups(lab, activity, roundState).flat() : [];
  const finishedIds = new Set(finished.map(({ id }) => id));
  const unfinishedIds = isPlaying ? groups.flat().flatMap(({ id }) => (finishedIds.has(id) ? [] : id)) : [];
  const playerIds = new Set(activity.groups.flat());
  // The buttons that the round waits for students to press.
  const openChoices =
    activity.phase === 'play'
      ? roundState.openChoices.filter(({ id }) => !isAsleep(id) && !activity.hurried.includes(id))
      : [];
  const codeAuthors = groups.flat().filter(({ ownCode }) => ownCode !== null);
  const counted = countedGroups(groups);
  const measures = isOver ? (activity.measures ?? measurementsOf(lab, activity, counted)) : [];
  // A round is left out of the charts if the teacher injected a fault by hand, or students' code ran in every group.
  const isCounted = !activity.isDisturbed && !hasOwnCode(counted);
  const thisRound = { ...activity, isCounted };
  // The script is the round's list of steps. A replayed run of the simulator has no question and no script.
  const script = activity.question ? scriptOf(lab, activity.settings) : [];
  const isSecret = (question: string) => lab.choices[question]?.isSecret === true;
  const chooserNamesAmong = (ids: readonly NodeId[]) => {
    const theirChoices = openChoices.filter(({ id }) => ids.includes(id));
    const namedIds = new Set(theirChoices.flatMap(({ id, question }) => (isSecret(question) ? [] : id)));
    return [
      ...namesOf([...namedIds]),
      ...(theirChoices.some(({ question }) => isSecret(question)) ? ['somebody'] : []),
    ];
  };
  const pictures = activity.question ? lab.look : undefined;
  let messages: ReturnType<typeof recentMessages> | undefined;
  const drawPicture = (group: PlayerGroup<AnyLabTypes>) => {
    messages ??= traffic ? recentMessages(lab, traffic, activity.links) : [];
    const sent = messages.filter(({ from }) => group[0].group.includes(from));
    return pictures ? withUnplugged(teamPicture(pictures, group, activity.settings, sent), isUnplugged) : null;
  };
  const cardOf = (group: PlayerGroup<AnyLabTypes>) => ({
    get picture() {
      return drawPicture(group);
    },
    name: teamNameOf(activity.groups, group[0].id, hasFixedSize(lab)),
    live: lab.look.live?.(group, activity.settings) ?? null,
    isDone: activity.step > 0 && (script[activity.step]?.until(group) ?? false),
  });
  return {
    focus: lab.uses?.board?.focus(activity.settings) ?? null,
    players: activity.groups,
    variant: variantOf(lab, activity.settings),
    setupPicture: pictures?.setUp(activity.settings) ?? null,
    settings: activity.settings,
    size: activity.size,
    teamCount: hasFixedSize(lab) ? 0 : activity.teams.length,
    chooserIds: openChoices.map(({ id }) => id),
    awaitedNames: chooserNamesAmong([...playerIds]),
    choiceCount: choiceCountOf(lab, openChoices, roundState),
    unpluggedNames: activity.isDisturbed ? [] : namesOf(unfinishedIds.filter(isUnplugged)),
    sleeperNames: namesOf(unfinishedIds.filter(isAsleep)),
    otherSleeperNames: nodes.flatMap(({ id, name, state }) => (state === 'asleep' && !playerIds.has(id) ? name : [])),
    dropoutNames: namesOf(activity.gone.filter((id) => !activity.leftBehind.includes(id))),
    groupsLeftBehind: activity.groups.filter((ids) => ids.some((id) => activity.leftBehind.includes(id))).length,
    startedOverWithout: namesOf(lostPlayers),
    steps: script.map(({ label, progress }, index) => ({
      label,
      progress: progress && groups[0] ? progress(groups[0]) : null,
      isDone: isOver || (isPlaying && index < activity.step),
    })),
    groups: groups.map((group) =>
      group.map((player) => ({
        id: player.id,
        name: nameOf(player.id),
        roleTitle: shortened(lab.look.role(player, activity.settings, nameOf).title),
        revealedSecret: isOver ? (lab.look.describeSecret?.(player.secret) ?? null) : null,
        latestReport: latestReportOf(player, isSecret),
      })),
    ),
    cards: activity.phase === 'play' ? groups.map(cardOf) : [],
    legend: lab.look.legend ?? [],
    classPanels:
      isPlaying && pictures?.ofClass && hasGroups(groups)
        ? pictures
            .ofClass(groups, activity.settings)
            .map((panel) => ({ ...panel, picture: withUnplugged(panel.picture, isUnplugged) }))
        : null,
    isDisturbed: activity.isDisturbed,
    sharedBy: activity.code && namesOf([activity.code.by])[0]!,
    authors: activity.code ? [] : codeAuthors.map(({ id }) => ({ id, name: nameOf(id) })),
    isCounted,
    recorded: activity.recorded,
    endings: activity.endings.map((ending) => ({
      ...ending,
      names: activity.groups[ending.team]!,
    })),
    broken: activity.broken,
    concept: isOver ? (lab.concept(activity.settings) ?? null) : null,
    variants: Object.entries(lab.variants).map(([label, settings]) => ({ label, settings })),
    measures,
    plot: isOver && lab.chart?.kind !== 'table' ? plotOf(lab, thisRound, counted, measures, rounds) : null,
    dots: isOver ? scatterPlotOf(lab, counted) : null,
    table: isOver ? tableOf(lab, thisRound, measures, rounds) : null,
    simulatedRun: isOver ? simulatedRunOf(lab, activity, counted) : null,
  } satisfies Partial<TeacherActivityView>;
}

/** A secret choice isn't counted, because that would tell how many have a secret. */
function choiceCountOf(
  { choices }: TeamLab,
  openChoices: readonly AskedChoice[],
  roundState: RoundState,
): TeacherActivityView['choiceCount'] {
  const awaited = openChoices.filter(({ question }) => !choices[question]?.countdown && !choices[question]?.isSecret);
  if (awaited.length === 0) return null;
  const questions = new Set(awaited.map(({ question }) => question));
  const countOf = (some: readonly AskedChoice[]) => new Set(some.map(({ id }) => id)).size;
  const asked = countOf(roundState.choices.filter(({ question }) => questions.has(question)));
  return { made: asked - countOf(awaited), asked };
}

/** The newest report: everything that was reported at the same time, except the answer to a secret question. */
function latestReportOf(
  { reported, reportedAt }: PlayerView<AnyLabTypes>,
  isSecret: (field: string) => unknown,
): LatestReport | null {
  const times = reportedAt as { readonly [field: string]: Milliseconds };
  const newestAt = Math.max(...Object.values(times));
  // The code view can't hide a student's words, so it gets none.
  const fields = Object.keys(reported).filter(
    (field) => times[field] === newestAt && !isSecret(field) && !isQuote(reported[field]),
  );
  return fields.length === 0 ? null : Object.fromEntries(fields.map((field) => [field, reported[field]]));
}

/**
 * A round's result. If `isEarly`, the teacher didn't wait for the last step. The round then confirms no answer, and
 * counts as disturbed, which keeps it out of the charts. A group in which a student's code ran still gets its personal
 * results, and learns which properties it broke.
 */
export function resultOf(
  lab: TeamLab,
  activity: Pick<LabWithResult, 'settings' | 'question' | 'isDisturbed'>,
  groups: PlayerGroups<AnyLabTypes>,
  isEarly: boolean,
): Pick<LabWithResult, 'result' | 'outcome' | 'broken' | 'measures' | 'own' | 'isDisturbed'> {
  const { settings, question } = activity;
  const counted = countedGroups(groups);
  const { summary: result, outcome } = factsOf(lab, counted, settings);
  const personalResults = [...ownResultsOf(lab, groups, settings)].map(([id, words]) => [
    id,
    words.map((part) => (typeof part === 'string' ? shortened(part, MAX_ACTIVITY_TEXT_LENGTH) : part)),
  ]);
  return {
    // The room's state rejects long texts, and a node's report could make this one long.
    result: shortened(isEarly ? `Ended early. ${result}` : result, MAX_ACTIVITY_TEXT_LENGTH),
    // The outcome is the answer that turned out right. If somebody has left, it may be none of the question's answers.
    outcome: !isEarly && question?.answers.includes(outcome) ? outcome : null,
    // A round that ended early can only have broken a safety (‘always’) property.
    broken: brokenProperties(lab, settings, groups).flatMap(({ kind, name }) =>
      isEarly && kind !== 'always' ? [] : name,
    ),
    isDisturbed: isEarly || activity.isDisturbed,
    measures: measurementsOf(lab, activity, counted),
    own: Object.fromEntries(personalResults),
  };
}

function measurementsOf(
  lab: TeamLab,
  { settings }: Pick<LabWithResult, 'settings'>,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): readonly Measurement[] {
  return Object.entries(lab.measures).flatMap(([name, measure]) => {
    const measurement = measured(measure, settings, groups);
    if (measurement === null || !Number.isFinite(measurement.value)) return [];
    const { value, theory } = measurement;
    return { name, label: measure.label, isShare: 'share' in measure, value, theory };
  });
}

function scatterPlotOf({ chart }: TeamLab, groups: readonly PlayerGroup<AnyLabTypes>[]): ScatterPlot | null {
  if (chart?.kind !== 'dots') return null;
  const { xLabel, yLabel, dotOf } = chart;
  return { x: xLabel, y: yLabel, points: groups.flatMap((group) => group.flatMap((self) => dotOf(self, group) ?? [])) };
}

/** Each cell shows the newest round with its settings. */
function tableOf(
  { name, settings: allSettings, measures: labMeasures, chart: table }: TeamLab,
  { settings, number, isCounted: isCurrentCounted }: LabWithResult & Pick<TeacherActivityView, 'isCounted'>,
  measures: readonly Measurement[],
  rounds: readonly PlayedRound[],
): SettingsTable | null {
  if (table?.kind !== 'table') return null;
  const axisOf = (setting: PropertyKey) => {
    const { label, values: allowed } = (allSettings as SettingsByName)[String(setting)]!;
    return {
      setting: String(setting),
      label,
      allowed,
      values: allowed.map((value) => settingValueText(value, allowed)),
    };
  };
  // Each value of the `outer` setting has a column for each value of the `inner` one.
  const [row, outer, inner] = [
    axisOf(table.rowSetting),
    axisOf(table.columnSettings[0]),
    axisOf(table.columnSettings[1]),
  ];
  const earlierRounds = rounds.filter(
    (round) => round.name === name && round.round !== number && round.isCounted !== false,
  );
  const countedRounds = isCurrentCounted ? [...earlierRounds, { settings, measures }] : earlierRounds;
  const cell = (cellSettings: TableCell['settings']): TableCell => {
    const matchesCell = (roundSettings: TableCell['settings']) =>
      Object.entries(cellSettings).every(([setting, value]) => roundSettings[setting] === value);
    const found = countedRounds.findLast((round) => matchesCell(round.settings));
    return { settings: cellSettings, measures: found?.measures ?? null, isCurrent: matchesCell(settings) };
  };
  return {
    measureLabels: Object.values(labMeasures).map(({ label }) => label),
    columns: [outer, inner],
    rows: row.allowed.map((value, i) => ({
      label: row.values[i]!,
      cells: outer.allowed.flatMap((first) =>
        inner.allowed.map((second) => cell({ [row.setting]: value, [outer.setting]: first, [inner.setting]: second })),
      ),
    })),
  };
}

/** A simulated run to replay, with everything that determines it. */
function simulatedRunOf(
  lab: TeamLab,
  { settings }: LabWithResult,
  [firstGroup]: readonly PlayerGroup<AnyLabTypes>[],
): TeacherActivityView['simulatedRun'] {
  const run = firstGroup ? (lab.uses?.simulator?.runToShow(firstGroup) ?? null) : null;
  if (run === null) return null;
  return { label: run.label, query: { ...settings, run: String(run.number) } };
}

/**
 * Plots the measures for which theory predicts a value. They share a y-axis, so the first one decides whether fractions
 * (shares) or other numbers are plotted. The x-axis is the only setting that has changed since an earlier round, or
 * else the first.
 */
function plotOf(
  lab: TeamLab,
  { settings, number, isCounted: isCurrentCounted }: LabWithResult & Pick<TeacherActivityView, 'isCounted'>,
  groups: readonly PlayerGroup<AnyLabTypes>[],
  measures: readonly Measurement[],
  rounds: readonly PlayedRound[],
): Plot | null {
  if (lab.chart?.kind === 'bars') return barsOf(lab.chart, measures);
  const allSettings = lab.settings as SettingsByName;
  const earlierRounds = rounds.filter(
    ({ name, round, isCounted }) => name === lab.name && round !== number && isCounted !== false,
  );
  const changedSettingsOf = (round: PlayedRound) =>
    Object.keys(allSettings).filter((name) => round.settings[name] !== settings[name]);
  const comparableRound = earlierRounds.findLast((round) => changedSettingsOf(round).length === 1);
  const axis = comparableRound ? changedSettingsOf(comparableRound)[0] : Object.keys(allSettings)[0];
  if (axis === undefined) return null;
  const { label, values: axisValues } = allSettings[axis]!;
  const plottedRounds = [
    ...earlierRounds.filter((round) => changedSettingsOf(round).every((name) => name === axis)),
    ...(isCurrentCounted ? [{ round: number, settings, measures }] : []),
  ];
  const measuresWithTheory = Object.entries(lab.measures).filter(([, { theory }]) => theory !== undefined);
  const isShare = measuresWithTheory[0] !== undefined && 'share' in measuresWithTheory[0][1];
  const lines = measuresWithTheory.flatMap(([name, measure]) => {
    if ('share' in measure !== isShare) return [];
    const theory = axisValues.map((value) => {
      const predictions = groups.flatMap(({ length }) => measure.theory!({ ...settings, [axis]: value }, length) ?? []);
      return predictions.length === 0 ? null : predictions.reduce((sum, one) => sum + one, 0) / predictions.length;
    });
    // A line needs two points.
    if (theory.filter((value) => value !== null).length < 2) return [];
    const dots = plottedRounds.flatMap((round) => {
      const found = round.measures.find((each) => each.name === name);
      if (found === undefined) return [];
      const valueIndex = axisValues.indexOf(round.settings[axis]!);
      return { valueIndex, value: found.value, isCurrent: round.round === number };
    });
    return { label: measure.label, theory, dots };
  });
  const values = axisValues.map((value) => settingValueText(value, axisValues));
  // If theory predicts the same for every value of the setting, a plot would show nothing.
  const isFlat = lines.every(({ theory }) => new Set(theory).size === 1);
  return isFlat ? null : { isShare, axis: label, values, lines };
}

function barsOf(
  { label, barNames: shortNames }: Extract<Chart<AnyLabTypes>, { kind: 'bars' }>,
  measures: readonly Measurement[],
): Plot | null {
  const shownMeasures = measures.filter(({ name }) => name in shortNames);
  if (shownMeasures.length === 0) return null;
  const dots = shownMeasures.map(({ value }, valueIndex) => ({ valueIndex, value, isCurrent: true }));
  const line = { label, theory: shownMeasures.map(({ theory }) => theory), dots };
  return {
    isShare: shownMeasures[0]!.isShare,
    axis: '',
    values: shownMeasures.map(({ name }) => shortNames[name]!),
    lines: [line],
  };
}
