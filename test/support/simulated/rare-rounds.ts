import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { Seen } from '#src/lesson/lab-kit/history.ts';
import type { ToldClass } from './told-rounds.ts';

/** Rounds with a slide or a picture that the usual seeds don't bring about. Add one when you write such a slide. */

export interface RareRound extends ToldClass {
  readonly name: string;
  /** Words of that slide. If the round with `seed` lacks them, the next seeds are tried. */
  readonly shows: string;
  /** Replaces members of the lab, to bring about what takes a rude student or an impatient teacher. */
  readonly arranged?: (lab: TeamLab) => Partial<TeamLab>;
}

/** As if every node had reported this, too. */
const reporting = (fields: object) => (seen: Seen<AnyLabTypes>) => ({
  ...seen,
  groups: seen.groups.map((group) =>
    group.map((player) => ({ ...player, reported: { ...player.reported, ...fields } })),
  ) as unknown as typeof seen.groups,
});

export const RARE_ROUNDS: readonly RareRound[] = [
  { name: 'spread-the-news', shows: 'That was luck', nodes: 5, seed: 18, actions: [{ do: 'leave', place: -1 }] },
  {
    name: 'spread-the-news',
    shows: 'when the round was ended',
    nodes: 12,
    seed: 1,
    arranged: ({ steps }) => ({
      steps: (settings) => [
        { ...steps(settings)[0]!, until: (group) => group.filter(({ reported }) => reported['heard']).length > 1 },
      ],
    }),
  },
  {
    name: 'two-generals',
    shows: 'no messenger set out',
    nodes: 4,
    seed: 1,
    altered: reporting({ lastSent: 0, attacks: false }),
  },
  { name: 'slow-server', shows: '"1 call:', nodes: 4, seed: 55, changes: { load: 0.8 } },
  { name: 'one-slow-in-twenty', shows: 'Your real network', nodes: 4, seed: 163, hasUnevenLinks: true },
  { name: 'rumours', shows: 'That was chance', nodes: 7, seed: 1 },
  { name: 'sleeping-holder', shows: 'during the pause', nodes: 7, seed: 61, hasUnevenLinks: true },
  { name: 'who-is-there', shows: 'It only lost because', nodes: 4, seed: 120, changes: { deaf: 'half' } },
  { name: 'two-kings', shows: 'both act as the only leader', nodes: 4, seed: 45, changes: { breaks: 'a pause' } },
  {
    name: 'traitors',
    shows: 'left somebody without an order',
    nodes: 7,
    seed: 1,
    changes: { ties: 'obey' },
    arranged: ({ choices }) => ({
      choices: {
        ...choices,
        say: { ...choices!['say']!, simulatedChoice: (options, random) => (random() < 0.5 ? undefined : options[0]) },
      },
    }),
  },
  {
    name: 'traitors',
    shows: 'and obeyed the commander',
    nodes: 7,
    seed: 1,
    changes: { ties: 'obey' },
    arranged: ({ group }) => ({
      group: { ...group, secrets: (ids) => ids.map((_id, index) => ({ isTraitor: index === 1 })) },
    }),
  },
  {
    name: 'the-lying-leader',
    shows: 'repeats changed nothing',
    nodes: 4,
    seed: 121,
    changes: { leader: 'lies' },
    hasUnevenLinks: true,
  },
  {
    name: 'pick-your-model',
    shows: '"late"',
    nodes: 8,
    seed: 19,
    changes: { algorithm: 'Paxos', failures: 'come back' },
  },
  {
    name: 'pick-your-model',
    shows: '"a lie"',
    nodes: 4,
    seed: 138,
    changes: { algorithm: 'Bully election', delays: 'bounded', failures: 'lie' },
  },
  { name: 'pick-your-model', shows: 'hear from its leader', nodes: 10, seed: 107 },
  { name: 'the-last-seat', shows: 'quorum took time', nodes: 7, seed: 1, altered: reporting({ raftWaitMs: 9_000 }) },
  { name: 'where-is-my-post', shows: 'asks fewer', nodes: 4, seed: 45, changes: { reloads: 'ask the same' } },
  { name: 'answer-or-refuse', shows: 'came back, and was refused', nodes: 4, seed: 145 },
  { name: 'answer-or-refuse', shows: 'They can’t. Nobody', nodes: 8, seed: 3, changes: { alone: 'each decides' } },
];
