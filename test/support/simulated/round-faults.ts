import {
  frameOf,
  FRAMES,
  layOut,
  layOutForPhone,
  layOutLegend,
  teamGrid,
  titleOf,
} from '#client/views/slides/layout/panels.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { Message, Seen } from '#src/lesson/lab-kit/history.ts';
import type { PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import { ownPicture, teamPicture } from '#src/lesson/lab-kit/live-pictures.ts';
import { asPlayedAgain } from '#src/lesson/lab-kit/telling.ts';
import type { Panel, StagePicture, Thing } from '#src/room/slides/slide.ts';
import { textOf } from '#src/room/slides/words.ts';
import { faultsOf } from './drawing-faults.ts';
import { castsOf, type ToldRound } from './told-rounds.ts';
import { untracedParts } from './untraced.ts';

/** Checks the layout, and SLIDE-2, for all that a simulated round draws: its question, its live pictures and its slides. */

/** What was drawn, and what is wrong with it. */
type Finding = readonly [what: string, faults: readonly string[]];

const MOMENTS_PER_ROUND = 15;

/** The groups with what they had reported and sent, at some moments all through their round, and at its end. */
function momentsOf({ groups, historyOf }: Seen<AnyLabTypes>) {
  const histories = groups.map(historyOf);
  const { reports } = histories[0]!;
  const every = Math.ceil(reports.length / MOMENTS_PER_ROUND);
  const times = reports.flatMap(({ at }, i) => (i % every === 0 ? at : []));
  const groupsAt = (time: number) =>
    groups.map((group, i) =>
      group.map((player) => ({
        ...player,
        reported: histories[i]!.reports.findLast(({ id, at }) => id === player.id && at <= time)?.reported ?? {},
      })),
    ) as unknown as PlayerGroups<AnyLabTypes>;
  return [...times, Infinity].map((time) => ({
    groups: time === Infinity ? groups : groupsAt(time),
    messagesOf: (index: number) => histories[index]!.messages.filter(({ sentAt }) => sentAt <= time),
  }));
}

/** A legend has room, and lacks no sign of the stage. */
function legendFaultsOf(legend: readonly Thing[] | undefined, { rows, arrows }: StagePicture): string[] {
  if (!legend) return [];
  const things = [...rows.flat().flatMap(({ holds = [] }) => holds), ...arrows.map(({ carries }) => carries)];
  const unexplained = things.filter(({ sign }) => sign && !legend.some((entry) => entry.sign === sign));
  return [...faultsOf(layOutLegend(legend)), ...unexplained.map(({ sign }) => `‘${sign}’ isn’t explained`)];
}

function* slideFindings(lab: TeamLab, round: ToldRound): Generator<Finding> {
  for (const frame of [FRAMES.question, FRAMES.questionOnPhone])
    yield ['the question', faultsOf(layOut([{ picture: lab.look.setUp(round.settings) }], frame, { cast: [] }))];
  for (const { seen, slides } of round.teams) {
    yield ['the last slide', slides.at(-1)!.idea ? [] : ['it has no idea']];
    for (const slide of slides) {
      const { says, panels, seenBy, idea } = slide;
      const what = textOf(says, () => 'X').replace(/\d+/g, '#');
      yield [`not in the trace: ${what}`, untracedParts(lab, { says, panels, idea }, seen)];
      const frame = frameOf(slide);
      // Any slide may also be that of a simulated round.
      const playedAgain = panels.map(asPlayedAgain);
      const titles = playedAgain.map((panel) => textOf(titleOf(panel)!, () => 'X'));
      yield [`called real, but played again: ${what}`, titles.filter((title) => /your round/i.test(title))];
      for (const cast of castsOf(round.players)) {
        yield [what, faultsOf(layOut(panels, frame, { cast, seenBy }))];
        yield [`played again: ${what}`, faultsOf(layOut(playedAgain, frame, { cast, seenBy }))];
        yield [`on a phone: ${what}`, faultsOf(layOutForPhone(panels, { cast, seenBy }))];
      }
    }
  }
}

/** The last message that a node has sent to each peer, and got from each. */
function lastMessagesOf(id: string, messages: readonly Message<AnyLabTypes>[]): Message<AnyLabTypes>[] {
  const own = messages.filter(({ from, to }) => from === id || to === id);
  return [...new Map(own.map((message) => [`${message.from} ${message.to}`, message])).values()];
}

function* liveFindings({ look: pictures }: TeamLab, round: ToldRound): Generator<Finding> {
  const { ofClass, legend } = pictures;
  const { settings, seen } = round;
  // Most pictures stay the same for several moments.
  const drawn = new Set<string>();
  const live = (panels: readonly Panel[], size: typeof FRAMES.own): string[] => {
    const key = JSON.stringify([panels, size]);
    if (drawn.has(key)) return [];
    drawn.add(key);
    return castsOf(round.players).flatMap((cast) => faultsOf(layOut(panels, size, { cast, isLive: true })));
  };
  for (const { groups, messagesOf } of momentsOf(seen)) {
    if (ofClass) yield ['the class', live(ofClass(groups, settings), FRAMES.live)];
    // Groups of one size are alike, and the first and the last one have the sizes that there are.
    for (const index of new Set([0, groups.length - 1])) {
      const [group, messages] = [groups[index]!, messagesOf(index)];
      if (!ofClass) {
        const picture = teamPicture(pictures!, group, settings, messages);
        const { size } = teamGrid(groups.length, group.length, legend !== undefined);
        yield ['a team', live([{ picture, title: group.length > 2 ? ['Team 1'] : undefined }], size)];
        yield ['the legend', legendFaultsOf(legend, picture)];
      }
      // The first places have the special roles.
      for (const self of new Set([...group.slice(0, 3), group.at(-1)!])) {
        const picture = ownPicture(pictures!, self, settings, lastMessagesOf(self.id, messages));
        yield ['a node', live([{ picture, title: ['All that your node can see'] }], FRAMES.own)];
      }
    }
  }
}

export const faultsOfRound = (lab: TeamLab, round: ToldRound): Finding[] =>
  [...slideFindings(lab, round), ...liveFindings(lab, round)].filter(([, faults]) => faults.length > 0);
