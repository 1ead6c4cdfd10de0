import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

export const CLEANING = 'Who cleans up?';
export const CAKE = 'Who wants the last piece of cake?';
export const ME = 'Me!';

const chatMessage = {
  /** Its author, by their place in the group. */
  by: v.number(),
  says: v.picklist([CLEANING, CAKE, ME]),
  /** All messages that its author had read before. */
  after: v.array(v.string()),
};
const messages = messagesOf({ message: [chatMessage], pass: [chatMessage] });

const reports = {
  /** The beginning of the chat, as this phone shows it. */
  chat: v.array(v.object({ by: chatMessage.by, says: chatMessage.says })),
  /** The question about the cake is here. */
  knows: v.literal(true),
  /** Its student has said ‘Me!’. */
  called: v.literal(true),
  /** Whose ‘Me!’ is first on this phone. */
  first: nodeIdSchema,
  /** On this phone, the first ‘Me!’ stands under the question about cleaning up. */
  wrong: v.literal(true),
  /** The person that this student sends to clean up. */
  sends: nodeIdSchema,
};

export type LabTypes = {
  settings: { order: 'as it comes' | 'causes first' | 'one list' };
  choices: { ask: typeof CAKE; cake: typeof ME; cleaner: NodeId };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

type ChatMessage = LabTypes['messages']['message']['body'];

/** Nobody says the same thing twice. */
const idOf = ({ by, says }: ChatMessage) => `${by} ${says}`;

/** How many messages are needed to show what the chat is about. */
const SHOWN = 4;

/** After this, a node chooses for a student who has put the phone away. */
const TAP_WITHIN_MS: Milliseconds = 20_000;

/** How long a misled phone collects calls of ‘Me!’ before its student chooses who cleans up. */
const CALLS_MS: Milliseconds = 1_500;

/** Everyone has a copy of the chat. Messages reach them in different orders. */
export const chat: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create: member };

function member(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, settings } = host;
  const first = group[0]!;
  const list: ChatMessage[] = [{ by: 0, says: CLEANING, after: [] }];
  let stopAsking = () => {};

  const say = (says: ChatMessage['says']) => {
    const message = { by: group.indexOf(self), says, after: list.map(idOf) };
    if (settings.order === 'one list' && self !== first) host.send(first, 'pass', message);
    else spread(message);
  };

  const spread = (message: ChatMessage) => {
    take(message);
    for (const id of others) host.send(id, 'message', message);
  };

  const read = ({ says }: ChatMessage) => {
    host.report({ chat: list.slice(0, SHOWN).map(({ by, says }) => ({ by, says })) });
    if (says === CAKE) host.report({ knows: true });
    const callers = () => list.flatMap((one) => (one.says === ME ? group[one.by]! : []));
    if (says === CAKE && self !== first && callers().length === 0)
      stopAsking = host.choose('cake', [ME], call, { withinMs: TAP_WITHIN_MS, otherwise: () => ME });
    if (says !== ME || callers().length > 1) return;
    stopAsking();
    host.report({ first: callers()[0]! });
    if (list.some((one) => one.says === CAKE)) return;
    host.report({ wrong: true });
    const until = { withinMs: TAP_WITHIN_MS, otherwise: () => callers()[0]! };
    host.after(CALLS_MS, () => host.choose('cleaner', callers(), (sends) => host.report({ sends }), until));
  };

  const call = () => {
    host.report({ called: true });
    say(ME);
  };

  const deliver = delivery(settings.order, list, read);
  const take = (message: ChatMessage) => {
    if (group[message.by] !== undefined) deliver(message);
  };

  return {
    start() {
      if (self !== first) return;
      host.choose('ask', [CAKE], say, { withinMs: TAP_WITHIN_MS, otherwise: () => CAKE });
    },
    message: (_from, message) => take(message),
    // The first phone sorts all messages: each comes after everything before it.
    pass: (_from, message) => spread({ ...message, after: list.map(idOf) }),
  };
}

/** Adds messages to the list, each after the ones that its author had read. */
function delivery(
  order: LabTypes['settings']['order'],
  list: ChatMessage[],
  read: (message: ChatMessage) => void,
): (message: ChatMessage) => void {
  const waiting: ChatMessage[] = [];
  const isRead = (id: string) => list.some((one) => idOf(one) === id);
  const isReady = ({ after }: ChatMessage) => order === 'as it comes' || after.every(isRead);
  return (message) => {
    waiting.push(message);
    for (let next = waiting.find(isReady); next; next = waiting.find(isReady)) {
      waiting.splice(waiting.indexOf(next), 1);
      list.push(next);
      read(next);
    }
  };
}
