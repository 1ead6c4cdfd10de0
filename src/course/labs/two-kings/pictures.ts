import {
  type MessageLooks,
  hasAllMembers,
  type OwnPictures,
  type PlayerGroup,
  type PlayerView,
  type StateLabel,
} from '../../../lesson/lab-kit/lab.ts';
import { atMost } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, StagePicture, Thing } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { haveFirstLeader, haveReportedAfterFault, smallerSide } from './facts.ts';
import type { LabTypes } from './member.ts';

type Player = Omit<PlayerView<LabTypes>, 'secret'>;

export const I_LEAD: Thing = { sign: 'heart', text: say`I lead` };

/** The first leader and its followers are pink. Any other leader and its followers are blue. */
export function followerOf({ id, reported }: Player, leader: NodeId | null | undefined): Actor {
  const { firstLeader = leader } = reported;
  return leader ? { id, leads: leader === id, tone: leader === firstLeader ? 'pink' : 'blue' } : { id };
}

const actorOf: OwnPictures<LabTypes>['actorOf'] = (player, { breaks }) =>
  player.isUp
    ? followerOf(player, player.reported.leader)
    : { id: player.id, state: breaks === 'a pause' ? 'asleep' : 'crashed' };

/** The smaller side stands on the left, and leaders come first. */
export function sidesOf(all: PlayerGroup<LabTypes>, drawn: (player: Player) => Actor): readonly [Actor[], Actor[]] {
  const smaller: readonly string[] = smallerSide(all);
  const actors = all.map(drawn).sort((a, b) => Number(b.leads ?? false) - Number(a.leads ?? false));
  return [
    atMost(
      2,
      actors.filter(({ id }) => smaller.includes(id)),
    ),
    atMost(
      5,
      actors.filter(({ id }) => !smaller.includes(id)),
    ),
  ];
}

export const walled = (sides: readonly [Actor[], Actor[]], sideLabels: readonly Words[] = []): StagePicture => ({
  kind: 'stage',
  rows: [sides.flat()],
  arrows: [],
  wallBefore: sides[0][0] && sides[1][0]?.id,
  hulls: sides.flatMap((side, i) =>
    sideLabels[i] && side.length > 0 ? { around: side.map(({ id }) => id), label: sideLabels[i] } : [],
  ),
});

export function leadersText(side: readonly Actor[]): Words {
  const [leader, rival] = side.filter(({ leads }) => leads);
  if (rival) return say`several lead`;
  return leader ? say`${who(leader.id as NodeId)} leads` : say`no leader`;
}

export const stranger = (id: string): Actor => ({ id, sign: 'person' });

export const pictures: OwnPictures<LabTypes> = {
  setUp({ breaks }) {
    const leader: Actor = { ...stranger('leader'), leads: true, role: say`Leader` };
    const others = (id: string, role: Words): Actor => ({ id, sign: 'people', role });
    if (breaks === 'the class')
      return walled([[leader, others('few', say`A few`)], [others('most', say`Most of you`)]]);
    const state = breaks === 'a pause' ? 'asleep' : 'crashed';
    return { kind: 'stage', rows: [[{ ...leader, state }, others('all', say`The others`)]], arrows: [] };
  },
  topRowCount: 0,
  actorOf,
  carriedBy: ({ type }) => (type === 'leads' || type === 'heartbeat' ? I_LEAD : null),
  ofNode(self) {
    const { leader, leads } = self.reported;
    const own = followerOf(self, leader);
    if (leader && leader !== self.id)
      return {
        kind: 'stage',
        rows: [[{ id: leader, leads: true }], [own]],
        arrows: [{ from: leader, to: self.id, carries: I_LEAD }],
      };
    return { kind: 'stage', rows: [[{ ...own, thinks: leads ? say`I lead` : say`I hear no leader` }]], arrows: [] };
  },
  ofClass(groups, settings) {
    const all = groups.find(hasAllMembers) ?? groups[0];
    const drawn = (player: Player) => actorOf(player, settings);
    const title = groups.length > 1 ? say`One of ${groups.length} teams` : undefined;
    const verdict = { says: say`A leader wears a crown, and its followers have its colour` };
    if (settings.breaks === 'the class' && haveFirstLeader(all) && !haveReportedAfterFault(all)) {
      const sides = sidesOf(all, drawn);
      return [{ title, picture: walled(sides, sides.map(leadersText)), verdict }];
    }
    const actors = all.map(drawn);
    const isFeatured = ({ leads, state }: Actor) => leads === true || state !== undefined;
    const row = atMost(7, [...actors.filter(isFeatured), ...actors.filter((actor) => !isFeatured(actor))]);
    return [{ title, picture: { kind: 'stage', rows: [row], arrows: [] }, verdict }];
  },
};

export const labels: MessageLooks<LabTypes> = {
  leads: 'I lead',
  heartbeat: ({ term }) => `I lead, term ${term}`,
  vote: ({ term }) => `vote for me, term ${term}`,
  'vote-answer': ({ yes }) => (yes ? 'yes' : 'no'),
};

export const stateLabel: StateLabel<LabTypes> = (_id, { leader, leads }) => {
  if (!leader) return 'no leader';
  return leads ? 'leads' : 'follows';
};
