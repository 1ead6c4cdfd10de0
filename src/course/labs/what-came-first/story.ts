import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  type Concept,
  isComplete,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type Labels,
  bodyOf,
} from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './stamps.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';

/** Devices whose clocks are set automatically agree at least this well. */
const USUAL_SKEW_MS: Milliseconds = 100;

/**
 * The answer that came longest before its question. It's chosen by the timestamps that the nodes compared, as in the
 * headline. The times of messages can't replace them: a question may have waited for the disk, or been retried.
 */
export const story: StoryBuilder<LabTypes> = (all, { messages, nameOf }, { clocks }): Story<LabTypes> | string => {
  if (!isComplete(all)) return 'Play it again with everybody who is here.';
  const [asker] = all
    .filter(({ reported }) => reported.byWall)
    .sort((a, b) => (b.reported.earlierMs ?? 0) - (a.reported.earlierMs ?? 0));
  if (!asker) return 'The clocks agreed well enough: by timestamp, every answer came after its question.';
  const { earliest, earlierMs = 0 } = asker.reported;
  const answerer = all.find(({ id }) => id === earliest);
  const arrived = messages.filter(({ arrivesAt }) => arrivesAt !== null);
  const asked = arrived.find(({ type, from, to }) => type === 'ask' && from === asker.id && to === earliest);
  const answered = arrived.find(({ type, from, to }) => type === 'ask-answer' && from === earliest && to === asker.id);
  if (!answerer || !asked || !answered?.arrivesAt)
    return 'Some messages weren’t recorded, so there is no picture of those answers. Play it again.';

  const fastBy = ({ secret }: PlayerView<LabTypes>): Milliseconds =>
    ({ 'all right': 0, 'one ahead': secret.one, 'all off': secret.each })[clocks];
  // The lab only knows the errors that it has added. A device's own clock may be wrong, too.
  const addedMs = fastBy(asker) - fastBy(answerer);
  const isExplained = addedMs > 0 && earlierMs <= addedMs + USUAL_SKEW_MS;
  const clockOf = (node: PlayerView<LabTypes>) => {
    if (!isExplained) return node === asker ? 'ahead' : 'behind';
    const time = seconds(Math.abs(fastBy(node)));
    return time === '0 s' ? 'right' : `${time} ${fastBy(node) > 0 ? 'fast' : 'slow'}`;
  };
  const [name, other] = [nameOf(asker.id), nameOf(answerer.id)];
  const earlier = seconds(earlierMs) === '0 s' ? 'a little' : seconds(earlierMs);
  const [askedAt, answeredAt] = [bodyOf(asked, 'ask')?.at.wall, bodyOf(answered, 'ask-answer')?.at.wall];
  // The upper axis is set by the answerer's clock, less the error that the lab has added to it.
  const trueAnswerAt = (answeredAt ?? 0) - (isExplained ? fastBy(answerer) : 0);
  const diagram: Diagram | undefined =
    askedAt === undefined || answeredAt === undefined
      ? undefined
      : {
          kind: 'clocks',
          belief: 'What the timestamps say',
          readings: [
            {
              event: `${name} asks`,
              at: trueAnswerAt - (answered.sentAt - asked.sentAt),
              reads: askedAt,
              note: `${name}’s clock is ${clockOf(asker)}`,
              isWrong: true,
              moment: 0,
            },
            {
              event: `${other} answers`,
              at: trueAnswerAt,
              reads: answeredAt,
              note: `${other}’s clock is ${clockOf(answerer)}`,
              isWrong: false,
              moment: 1,
            },
          ],
          verdict:
            'Each stamped the time from its own clock. Sorted by timestamp, the answer comes before its question.',
        };
  return {
    diagram,
    who: [asker, answerer].map((node) => [node.id, `clock ${clockOf(node)}`] as const),
    messages: [asked, answered],
    moments: [
      [asker.id, asked.sentAt, `${name} asked ${other} a question. ${name}’s clock was ${clockOf(asker)}.`],
      [answerer.id, answered.sentAt, `${other} answered at once. ${other}’s clock was ${clockOf(answerer)}.`],
      [asker.id, answered.arrivesAt, `So the answer’s timestamp was ${earlier} earlier than the question’s.`],
    ],
  };
};

const seconds = (ms: Milliseconds) => `${Number((ms / 1_000).toFixed(1))} s`;

export const concept = (): Concept => ({
  name: 'clock skew',
  more: 'logical clocks avoid it, because they count events instead of seconds',
  read: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978',
  href: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
  source: 'Fidge, 1988, and Mattern, 1989, for vector clocks',
});

export const labels: Labels<LabTypes> = {
  ask: ({ at }) => `question, at ${minutesAndSeconds(at.wall)}`,
  'ask-answer': ({ at }) => `answer, at ${minutesAndSeconds(at.wall)}`,
};
