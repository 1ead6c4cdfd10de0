import type { Concept, PlayerView, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import { ddiaChapter } from '../../lab-kit/sources.ts';
import type { LabTypes } from './heartbeats.ts';

/** Seconds from the crash until this node declared the sender dead; null while it has not noticed. */
export const noticedAfter = (sender: PlayerView<LabTypes>, { reported, at }: PlayerView<LabTypes>): number | null =>
  reported.suspects && sender.downAt !== null && at.suspects! >= sender.downAt
    ? (at.suspects! - sender.downAt) / 1_000
    : null;

const LEARNT: { readonly [rule: string]: string } = { adaptive: 'adaptive', phi: 'phi accrual' };

/** '0.5 s', or the name of a rule that learns. */
export const timeoutOf = ({ reported: { rule = '' } }: PlayerView<LabTypes>) => LEARNT[rule] ?? rule;

/** The node that noticed the crash first, and its longest false alarm; and the node that noticed it last. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { link },
): Story<LabTypes> | string => {
  const [sender, ...watchers] = all;
  const [hasty, ...slower] = watchers
    .filter((one) => noticedAfter(sender, one) !== null)
    .sort((a, b) => noticedAfter(sender, a)! - noticedAfter(sender, b)!);
  const patient = slower.at(-1);
  if (!hasty || !patient) return 'Too few of you noticed the crash this time. Play it again.';

  const name = nameOf(sender.id);
  const own = reports.filter(({ id, at }) => id === hasty.id && at < sender.downAt!);
  const [alarm] = own
    .flatMap(({ at, reported }, i) => (reported.suspects ? { at, lasted: (own[i + 1]?.at ?? at) - at } : []))
    .sort((a, b) => b.lasted - a.lasted);
  const seconds = noticedAfter(sender, patient)!.toFixed(1);
  const alarms = patient.reported.alarms ?? 0;
  return {
    who: [
      [hasty.id, `timeout: ${timeoutOf(hasty)}`],
      [sender.id, 'sends heartbeats'],
      [patient.id, `timeout: ${timeoutOf(patient)}`],
    ],
    messages: messages.filter(({ type }) => type === 'beat'),
    shows: (id, { rule, suspects }) =>
      id === sender.id || rule === undefined ? null : `${name} is ${suspects ? 'dead' : 'alive'}`,
    moments: [
      ...(alarm
        ? ([
            [
              hasty.id,
              alarm.at,
              `${name} ${link === 'calm' ? 'only paused' : 'was alive'}, but ${nameOf(hasty.id)} declared it dead: a false alarm.`,
            ],
          ] as const)
        : []),
      [sender.id, sender.downAt!, `${alarm ? 'Then ' : ''}${name} really crashed.`],
      [
        patient.id,
        patient.at.suspects!,
        `${nameOf(patient.id)} ${alarms === 0 ? 'raised no false alarm, but ' : ''}took ${seconds} seconds to notice.`,
      ],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'a failure detector',
  read: 'Failure detector',
  href: 'https://en.wikipedia.org/wiki/Failure_detector',
  source: ddiaChapter(8),
});

export const labels: Labels<LabTypes> = { beat: 'heartbeat' };
