import * as v from 'valibot';
import { teamsOf } from '#src/lesson/lab-kit/endings.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import type { PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import type { Seen } from '#src/lesson/lab-kit/history.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { slidesOf } from '#src/lesson/lab-kit/telling.ts';
import { FACES } from '#src/node/faces.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { DEFAULT_OPTIONS, isFullMesh } from '#src/room/protocol-options.ts';
import { slidesSchema } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { playRound, type RoundConditions } from '#src/simulator/rounds/lab-round.ts';
import { imagineIn } from '#src/simulator/what-if/imagine.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';

/** Simulated rounds of the labs, told as slides. */

/** As long as names may be. */
const LONG_NAMES = ['Maximiliane Wollenweber', 'W'.repeat(24), 'Oluwadamilola Adebayo-Ng', '山田'.repeat(12)];

export const castOf = (ids: readonly NodeId[], hasLongNames: boolean): Cast =>
  ids.map((id, i) => {
    const face = FACES[i % FACES.length]!;
    return { id, face, name: hasLongNames ? LONG_NAMES[i % LONG_NAMES.length]! : face };
  });

export const castsOf = (ids: readonly NodeId[]): Cast[] => [castOf(ids, false), castOf(ids, true)];

export interface ToldClass extends Pick<RoundConditions, 'actions' | 'hasUnevenLinks'> {
  readonly changes?: object;
  readonly nodes: number;
  /** With an even one, students press any button, late or never. */
  readonly seed: number;
  /** Changes what the teacher's page knows of a team. */
  readonly altered?: (seen: Seen<AnyLabTypes>) => Seen<AnyLabTypes>;
}

/** Each team's slides, as the room's state would have them. */
export function tellRound(lab: TeamLab, { changes, nodes, seed, altered = (seen) => seen, ...conditions }: ToldClass) {
  const settings = { ...defaultSettings(lab), ...changes };
  const { groups, players, seenOf } = playRound(lab, settings, seed, {
    ...conditions,
    nodes: Math.max(nodes, sumOf(fixedSizesOf(lab, settings).slice(0, 1))),
    inTeams: !isFullMesh(nodes, DEFAULT_OPTIONS),
    studentsChooseByHabit: seed % 2 === 0,
    reportLossShare: 0,
    // Otherwise each variant takes 200 simulations.
    isBrief: lab.uses?.simulator !== undefined,
    keepsTrace: true,
  });
  const teams = teamsOf(lab, groups as PlayerGroups<AnyLabTypes>).map((team) => {
    const seen = altered(seenOf(team));
    return { seen, slides: v.parse(slidesSchema, slidesOf(lab, seen, imagineIn(lab))) };
  });
  return { settings, groups, players, teams, seen: seenOf(groups as PlayerGroups<AnyLabTypes>) };
}

export type ToldRound = ReturnType<typeof tellRound>;
