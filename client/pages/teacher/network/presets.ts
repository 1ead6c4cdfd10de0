import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { LinkFaults } from '#src/node/network/link-rule.ts';
import { halves } from '../../../session/teacher/halves.ts';
import {
  bothDirections,
  changeToAddRule,
  directionsTouching,
  type RuleLookup,
  type ChangeOrOrder,
} from './network-changes.ts';
import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';

/** Ready-made faults that the teacher applies with one click: partitions, bad links, a wrong clock, a long pause. */

/** What a preset is applied to: the class, and what the teacher has selected. */
export interface PresetTarget {
  /** Sorted by the nodes' names. */
  readonly allIds: readonly NodeId[];
  readonly selectedIds: readonly NodeId[];
  /** The selected link, in the direction that is being edited. */
  readonly direction: LinkDirection | null;
  readonly ruleOf: RuleLookup;
}

export interface Preset {
  readonly id: PresetId;
  readonly name: string;
  readonly description: string;
  /** What the teacher has to select first. */
  readonly needs: 'nothing' | 'node' | 'nodes' | 'link';
  /** It picks its sides by name. The live class doesn't offer it, because sides of a grid go by seats. */
  readonly isWall?: true;
  readonly changesFor: (target: PresetTarget) => readonly ChangeOrOrder[];
}

export type PresetId =
  'clean-cut' | 'one-way' | 'bridge' | 'minority' | 'flaky' | 'slow' | 'clock-ahead' | 'long-pause';

/** Like Wi-Fi in the last row: one frame in seven is lost, in bursts of four, and some are very late. */
const FLAKY_RULE: LinkFaults = {
  loss: 0.15,
  lossBurst: 4,
  latencyMs: 80,
  jitterMs: 120,
  latencyShape: 'long-tailed',
};

/** A link that a few messages saturate, with a buffer for ten seconds of traffic. */
const BUFFERBLOAT_RULE: LinkFaults = { latencyMs: 20, bytesPerSecond: 20_000, queueBytes: 200_000 };

const CLOCK_AHEAD_MS: Milliseconds = 5_000;

/** Long enough for a failure detector to declare a node dead. */
const LONG_PAUSE_MS: Milliseconds = 15_000;

/** What the menu says below a preset that can't be applied yet, by what the preset needs. */
export const NEED_HINTS: { readonly [Need in Preset['needs']]: string } = {
  nothing: 'Needs two nodes in the room.',
  node: 'Select a node first.',
  nodes: 'Select one or more nodes first.',
  link: 'Select a link first.',
};

export const PRESETS: readonly Preset[] = [
  {
    id: 'clean-cut',
    name: 'Clean cut',
    description: 'Half of the class on each side; every connection between them is closed.',
    needs: 'nothing',
    isWall: true,
    changesFor: ({ allIds }) => [{ do: 'partition', groups: halves(allIds), style: 'cut' }],
  },
  {
    id: 'one-way',
    name: 'One way',
    description: 'What the selected way carries arrives; what is sent back vanishes.',
    needs: 'link',
    changesFor: ({ direction, ruleOf }) => {
      const reverse = { from: direction!.to, to: direction!.from };
      return [changeToAddRule([reverse], ruleOf, { blackhole: true })];
    },
  },
  {
    id: 'bridge',
    name: 'Bridge',
    description: 'The class is split, and only the selected node sees both sides.',
    needs: 'node',
    isWall: true,
    changesFor: ({ allIds, selectedIds }) => {
      const bridge = selectedIds[0]!;
      const sides = halves(allIds.filter((id) => id !== bridge));
      const groups = sides.map((side) => [...side, bridge]);
      return [{ do: 'partition', groups, style: 'cut' }];
    },
  },
  {
    id: 'minority',
    name: 'Minority with the leader',
    description: 'The selected node keeps one neighbour; all others are on the other side.',
    needs: 'node',
    isWall: true,
    changesFor: ({ allIds, selectedIds }) => {
      const leader = selectedIds[0]!;
      const neighbour = selectedIds[1] ?? allIds.find((id) => id !== leader);
      const minority = neighbour === undefined ? [leader] : [leader, neighbour];
      const rest = allIds.filter((id) => !minority.includes(id));
      return [{ do: 'partition', groups: [minority, rest], style: 'cut' }];
    },
  },
  {
    id: 'flaky',
    name: 'Flaky Wi-Fi',
    description: 'All links of the selected nodes lose frames in bursts, and some come very late.',
    needs: 'nodes',
    changesFor: ({ allIds, selectedIds, ruleOf }) => [
      changeToAddRule(directionsTouching(selectedIds, allIds), ruleOf, FLAKY_RULE),
    ],
  },
  {
    id: 'slow',
    name: 'Slow link, big buffer',
    description: '20 kB/s before a queue of 200 kB: nothing is lost, everything is late (bufferbloat).',
    needs: 'link',
    changesFor: ({ direction, ruleOf }) => [
      changeToAddRule(bothDirections(direction!.from, direction!.to), ruleOf, BUFFERBLOAT_RULE),
    ],
  },
  {
    id: 'clock-ahead',
    name: 'Clock 5 s ahead',
    description: 'The time of day of the selected nodes runs five seconds early.',
    needs: 'nodes',
    changesFor: ({ selectedIds }) =>
      selectedIds.map((id) => ({ do: 'node', condition: { id, wallOffsetMs: CLOCK_AHEAD_MS } })),
  },
  {
    id: 'long-pause',
    name: 'Long pause',
    description: 'The selected nodes are paused for 15 s, long enough to be declared dead.',
    needs: 'nodes',
    changesFor: ({ selectedIds }) =>
      selectedIds.map((id) => ({ do: 'act', act: { do: 'pause', id, ms: LONG_PAUSE_MS } })),
  },
];

export function canApply(preset: Preset, { allIds, selectedIds, direction }: PresetTarget): boolean {
  switch (preset.needs) {
    case 'nothing':
      return allIds.length > 1;
    case 'node':
    case 'nodes':
      return selectedIds.length > 0;
    case 'link':
      return direction !== null;
  }
}
