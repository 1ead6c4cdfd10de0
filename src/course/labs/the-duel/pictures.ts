import { type MessageLooks, bodyIfType, type SeenMessage, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, StagePicture, Thing } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import { takesTurns } from './facts.ts';
import { type Colour, COLOURS, type LabTypes, PROPOSERS } from './paxos.ts';

export interface Proposal {
  readonly ballot: number;
  readonly colour: Colour;
}

export const named = (colour: Colour): Words => [colour];

export const wish = (colour: Colour): Thing => ({ text: say`wants ${named(colour)}`, tone: colour });

type Settings = LabTypes['settings'];

export const proposal = ({ ballot, colour }: Proposal, settings: Settings): Thing => ({
  text: takesTurns(settings) ? named(colour) : say`${named(colour)} #${ballot}`,
  tone: colour,
});

const asking = (ballot: number, settings: Settings): Thing => ({
  text: takesTurns(settings) ? say`any colour?` : say`try #${ballot}?`,
});

export const promise = (ballot: number): Thing => ({ text: say`#${ballot} or up` });

/** A reply is drawn as the state of its acceptor. That's true whether its proposer takes it as a yes or as a no. */
export function carriedBy(message: SeenMessage<LabTypes>, settings: Settings): Thing | null {
  const [prepare, accept] = [bodyIfType(message, 'prepare'), bodyIfType(message, 'accept')];
  if (prepare) return asking(prepare.ballot, settings);
  if (accept) return proposal(accept, settings);
  const state = bodyIfType(message, 'prepare-answer') ?? bodyIfType(message, 'accept-answer');
  if (!state) return null;
  const { promised, accepted } = state;
  if (message.type === 'accept-answer' && accepted?.ballot !== promised) return promise(promised);
  return accepted ? proposal(accepted, settings) : { text: say`none yet` };
}

const PROPOSER_ROW = COLOURS.map((id): Actor => ({ id, sign: 'person', role: say`Proposer`, tone: id }));

const acceptor = (id: string, tone?: Colour): Actor => ({ id, sign: 'person', role: say`Acceptor`, tone });

function afterFirstTurn(settings: Settings): StagePicture {
  const majority = ['first', 'second', 'third'];
  return {
    kind: 'stage',
    rows: [PROPOSER_ROW, [...majority.map((id) => acceptor(id, 'pink')), acceptor('fourth'), acceptor('fifth')]],
    arrows: majority.map((to) => ({ from: 'pink', to, carries: proposal({ ballot: 1, colour: 'pink' }, settings) })),
    hulls: [{ around: majority, label: say`a majority: pink is chosen`, tone: 'pink' }],
  };
}

const bothAsking = (settings: Settings): StagePicture => ({
  kind: 'stage',
  rows: [PROPOSER_ROW, ['left', 'middle', 'right'].map((id) => acceptor(id))],
  arrows: [
    ...['left', 'middle'].map((to) => ({ from: 'pink', to, carries: asking(1, settings) })),
    ...['right', 'middle'].map((to) => ({ from: 'blue', to, carries: asking(2, settings) })),
  ],
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: (settings) => (takesTurns(settings) ? afterFirstTurn(settings) : bothAsking(settings)),
  topRowCount: PROPOSERS,
  actorOf: ({ id, indexInGroup, isUp, reported: { chosenColour, acceptedColour } }, { saboteurs }) => {
    const decided = chosenColour ?? acceptedColour;
    const colour = decided ?? COLOURS[indexInGroup];
    const isSaboteur = indexInGroup >= PROPOSERS && indexInGroup < PROPOSERS + saboteurs;
    return {
      id,
      tone: decided,
      state: isUp ? undefined : 'crashed',
      holds: isSaboteur ? [{ sign: 'wait', text: say`delays` }] : colour ? [{ text: named(colour), tone: colour }] : [],
    };
  },
  carriedBy,
};

export function stateLabel(_id: string, { wantedColour, chosenColour, acceptedColour }: Partial<LabTypes['reported']>) {
  if (chosenColour) return `agreed on ${chosenColour}`;
  return acceptedColour ? `accepted ${acceptedColour}` : wantedColour ? `wants ${wantedColour}` : null;
}

export const labels: MessageLooks<LabTypes> = {
  'ready-answer': 'OK',
  prepare: ({ ballot }) => `prepare ${ballot}`,
  accept: ({ ballot, colour }) => `accept ${ballot}: ${colour}`,
  'prepare-answer': ({ promised, accepted }, { cause }) => {
    if (promised > (bodyIfType(cause, 'prepare')?.ballot ?? promised)) return `no, I promised ${promised}`;
    return accepted ? `yes, but I have ${accepted.colour}` : 'yes';
  },
  'accept-answer': ({ promised }, { cause }) =>
    promised > (bodyIfType(cause, 'accept')?.ballot ?? promised) ? `no, I promised ${promised}` : 'accepted',
};
