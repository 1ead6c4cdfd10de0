import type * as channels from '#src/protocols/channels/channels.ts';
import type { ChannelsMessage } from '#src/protocols/channels/messages.ts';
import type { Host } from '#src/node/runtime/host.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { wordsOnChannels } from './checks.ts';
import { textMutant, mutant, type Mutant } from './mutant.ts';

export const CHANNEL_MUTANTS: readonly Mutant[] = [
  /** Lost parts are never sent again. */
  textMutant(
    {
      name: 'channels-repeat-nothing',
      module: 'protocols/channels/connection.ts',
      caughtBy: wordsOnChannels,
      withFaultsOff: 'missed',
    },
    'return parts.map(',
    'return parts.filter(({ sentAt }) => sentAt === -Infinity).map(',
  ),

  /** If a short message is duplicated, it's delivered twice. */
  textMutant(
    {
      name: 'channels-hear-twice',
      module: 'protocols/channels/connection.ts',
      caughtBy: wordsOnChannels,
      withFaultsOff: 'missed',
    },
    'if (part.number <= this.upTo || part.number > this.upTo + WINDOW_PARTS) return [];',
    'if (part.number <= this.upTo) return part.last ? [part.bytes] : [];',
  ),

  /** Messages of an earlier meeting are taken for messages of the current one. */
  mutant<typeof channels>(
    {
      name: 'channels-mix-up-meetings',
      module: 'protocols/channels/channels.ts',
      caughtBy: wordsOnChannels,
      withFaultsOff: 'missed',
    },
    (original) => {
      class Mixing extends original.Channels {
        private readonly mine: Openings;
        private readonly theirs: Openings = new Map();

        constructor(host: Host<ChannelsMessage>) {
          const mine: Openings = new Map();
          const send = (to: NodeId, message: ChannelsMessage) => {
            note(mine, to, message);
            host.send(to, message);
          };
          super(Object.create(host, { send: { value: send } }) as typeof host);
          this.mine = mine;
        }

        override receive(from: NodeId, message: ChannelsMessage): void {
          note(this.theirs, from, message);
          if (message.type === 'here') return super.receive(from, message);
          const key = `${from} ${message.channel}`;
          const ends = { from: this.theirs.get(key)!, to: this.mine.get(key)! };
          super.receive(from, { ...message, ...ends });
        }
      }
      return { channels: { ...original.channels, create: (host) => new Mixing(host) } };
    },
  ),
];

/** For each peer and channel, the opening that the peer was told last. */
type Openings = Map<string, number>;

function note(openings: Openings, peer: NodeId, message: ChannelsMessage): void {
  if (message.type !== 'here') return;
  for (const { name, connectionNumber } of message.channels) openings.set(`${peer} ${name}`, connectionNumber);
}
