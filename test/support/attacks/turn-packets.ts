import { channelData } from '#signaling/relay/relay.ts';
import { ATTRIBUTE, type Attribute, CLASS, type Endpoint, METHOD, uint16 } from '#signaling/stun/stun-message.ts';
import type { Random } from '#src/node/runtime/random.ts';
import { FOR_UDP, peerAttribute, type TurnClient } from '../server/turn-client.ts';

const TYPES = [...Object.values(METHOD), METHOD.send + CLASS.indication, METHOD.data + CLASS.indication];

/**
 * Noise, a damaged message of TURN, or one with absurd attributes. Those are rightly signed, so that they get past
 * the first checks.
 *
 * @param targets the addresses that it tries to reach
 */
export function hostileTurnPacket(client: TurnClient, targets: readonly Endpoint[], random: Random): Buffer {
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)]!;
  const noise = (limit: number) => Buffer.from(Array.from({ length: random.below(limit) }, () => random.below(256)));
  const channel = 0x4000 + random.below(40);
  const attributes: readonly (() => Attribute)[] = [
    () => FOR_UDP,
    () => peerAttribute(pick(targets)),
    () => peerAttribute(pick(targets)),
    () => ({ type: ATTRIBUTE.data, value: noise(200) }),
    () => ({ type: ATTRIBUTE.channelNumber, value: Buffer.concat([uint16(channel), uint16(0)]) }),
    () => ({ type: pick(Object.values(ATTRIBUTE)), value: noise(10) }),
    () => ({ type: random.below(0x10000), value: noise(40) }),
  ];
  const some = Array.from({ length: random.below(5) }, () => pick(attributes)());
  const packet = random.next() < 0.2 ? channelData(channel, noise(300)) : client.encode(pick(TYPES), some);
  switch (random.below(10)) {
    case 0:
      return noise(2_500);
    case 1:
      return packet.subarray(0, random.below(packet.length));
    case 2:
      return Buffer.concat([packet, noise(20)]);
    case 3:
    case 4:
      for (let i = random.below(3); i >= 0; i--) packet[random.below(packet.length)] = random.below(256);
      return packet;
    default:
      return packet;
  }
}
