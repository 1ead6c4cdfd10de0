import { type MessageLooks, bodyIfType, type OwnPictures, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, ListsPicture, Thing } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { CAKE, CLEANING, type LabTypes, ME } from './chat.ts';

/** The messages on their way. */
export const QUESTION: Thing = { sign: 'cake', text: say`cake?`, tone: 'blue' };
export const CALL: Thing = { sign: 'hand', text: [ME], tone: 'pink' };

/** The same messages as lines of a chat. */
export const CLEANING_LINE: Thing = { text: [CLEANING] };
export const CAKE_LINE: Thing = { ...QUESTION, text: say`Who wants cake?` };
export const callLine = (caller: Words): Thing => ({ ...CALL, text: say`${caller}: ${[ME]}` });

type Phone = Omit<ListsPicture['lists'][number], 'moreCount'>;

export const chats = (...phones: Phone[]): ListsPicture => ({
  kind: 'lists',
  lists: phones.map((phone) => ({ ...phone, moreCount: 0 })),
});

function linesOn({ group, reported }: PlayerView<LabTypes>): Thing[] {
  const lines = reported.chat?.flatMap(({ author, text }) => {
    if (text !== ME) return text === CAKE ? CAKE_LINE : CLEANING_LINE;
    const caller = group[author];
    return caller ? callLine(who(caller)) : [];
  });
  if (!lines) return [CLEANING_LINE];
  // Only the chat's beginning is reported, so a late question takes the place of the last call.
  return reported.hasQuestion && !lines.includes(CAKE_LINE) ? [...lines.slice(0, -1), CAKE_LINE] : lines;
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ order }) => {
    if (order === 'as it comes')
      return chats({ title: say`Your phone`, things: [CLEANING_LINE, CAKE_LINE, callLine(say`You`)] });
    const guests: Actor[] = [
      { id: 'you', sign: 'person', role: say`You`, holds: [CALL] },
      { id: 'rival', sign: 'person', role: say`Another guest`, holds: [CALL] },
    ];
    return {
      kind: 'stage',
      rows: [[{ id: 'host', sign: 'person', role: say`Host` }], guests],
      arrows: guests.map(({ id }) => ({ from: 'host', to: id, carries: QUESTION })),
    };
  },
  topRowCount: 1,
  actorOf: ({ id, indexInGroup }) => (indexInGroup === 0 ? { id, role: say`Host` } : { id }),
  carriedBy: (message) => {
    const body = bodyIfType(message, 'message') ?? bodyIfType(message, 'pass');
    if (!body) return null;
    return body.text === ME ? CALL : QUESTION;
  },
  // The back rows mustn't read the question on the projector before their phones have it.
  inPublic: () => ({ sign: 'letter' }),
  ofNode: (self) => chats({ title: say`Your chat`, things: linesOn(self) }),
};

export const labels: MessageLooks<LabTypes> = {
  message: ({ text }) => (text === CAKE ? 'cake?' : text),
  // `pass` takes a message to the sequencer.
  pass: ({ text }) => text,
  chore: 'you clean up',
};

export function stateLabel(id: string, { firstCaller, isMisled }: Partial<LabTypes['reported']>): string | null {
  if (isMisled) return 'misled';
  if (firstCaller === undefined) return null;
  return firstCaller === id ? 'cake is mine' : 'cake is taken';
}
