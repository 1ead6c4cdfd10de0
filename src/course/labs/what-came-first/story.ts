import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  type Concept,
  hasAllMembers,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  bodyIfType,
} from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './stamps.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';

/**
 * Explains a finished round of the lab on timestamps with a timeline, a diagram of clock readings, and three `moments`:
 * each a node, a time and a sentence. A reversal is an answer whose wall-clock timestamp is earlier than its
 * question's. Each node has `reported` how many it saw, and who gave the worst (`worstAnswerer`).
 */

/** Devices whose clocks are set automatically agree at least this well. */
const USUAL_SKEW_MS: Milliseconds = 100;

/**
 * Shows the worst reversal. It's chosen by the timestamps that the nodes compared, and not by when messages were sent:
 * a stamped question may have waited for the disk, or been retried.
 */
export const story: StoryBuilder<LabTypes> = (all, { messages, nameOf }, { clocks }): Story<LabTypes> | string => {
  if (!hasAllMembers(all)) return 'Play it again with everybody who is here.';
  const [asker] = all
    .filter(({ reported }) => reported.wallClockReversals)
    .sort((a, b) => (b.reported.worstReversalMs ?? 0) - (a.reported.worstReversalMs ?? 0));
  if (!asker) return 'The clocks agreed well enough: by timestamp, every answer came after its question.';
  const { worstAnswerer, worstReversalMs = 0 } = asker.reported;
  const answerer = all.find(({ id }) => id === worstAnswerer);
  const arrived = messages.filter(({ arrivesAt }) => arrivesAt !== null);
  const question = arrived.find(({ type, from, to }) => type === 'ask' && from === asker.id && to === worstAnswerer);
  const answer = arrived.find(
    ({ type, from, to }) => type === 'ask-answer' && from === worstAnswerer && to === asker.id,
  );
  if (!answerer || !question || !answer?.arrivesAt)
    return 'Some messages weren’t recorded, so there is no picture of those answers. Play it again.';

  // The error that the lab has added to a node's clock, with each value of the setting `clocks`.
  const addedErrorMs = ({ secret }: PlayerView<LabTypes>): Milliseconds =>
    ({ 'all right': 0, 'one ahead': secret.oneAheadMs, 'all off': secret.allOffMs })[clocks];
  // A device's own clock may be wrong too, and the lab doesn't know by how much.
  const addedSkewMs = addedErrorMs(asker) - addedErrorMs(answerer);
  const isDueToLab = addedSkewMs > 0 && worstReversalMs <= addedSkewMs + USUAL_SKEW_MS;
  const clockText = (node: PlayerView<LabTypes>) => {
    if (!isDueToLab) return node === asker ? 'ahead' : 'behind';
    const errorText = secondsText(Math.abs(addedErrorMs(node)));
    return errorText === '0 s' ? 'right' : `${errorText} ${addedErrorMs(node) > 0 ? 'fast' : 'slow'}`;
  };
  const [askerName, answererName] = [nameOf(asker.id), nameOf(answerer.id)];
  const reversalText = secondsText(worstReversalMs) === '0 s' ? 'a little' : secondsText(worstReversalMs);
  const [questionStampMs, answerStampMs] = [
    bodyIfType(question, 'ask')?.stamp.wallClockMs,
    bodyIfType(answer, 'ask-answer')?.stamp.wallClockMs,
  ];
  // The diagram also has an axis of true time. That is the answerer's clock, less the error that the lab has added.
  const trueAnswerAt = (answerStampMs ?? 0) - (isDueToLab ? addedErrorMs(answerer) : 0);
  const diagram: Diagram | undefined =
    questionStampMs === undefined || answerStampMs === undefined
      ? undefined
      : {
          kind: 'clocks',
          clockAxisLabel: 'What the timestamps say',
          readings: [
            {
              event: `${askerName} asks`,
              trueTime: trueAnswerAt - (answer.sentAt - question.sentAt),
              clockTime: questionStampMs,
              note: `${askerName}’s clock is ${clockText(asker)}`,
              isWrong: true,
              // The index in `moments` at which this reading appears.
              moment: 0,
            },
            {
              event: `${answererName} answers`,
              trueTime: trueAnswerAt,
              clockTime: answerStampMs,
              note: `${answererName}’s clock is ${clockText(answerer)}`,
              isWrong: false,
              moment: 1,
            },
          ],
          verdict:
            'Each stamped the time from its own clock. Sorted by timestamp, the answer comes before its question.',
        };
  return {
    diagram,
    shownNodes: [asker, answerer].map((node) => [node.id, `clock ${clockText(node)}`] as const),
    messages: [question, answer],
    moments: [
      [
        asker.id,
        question.sentAt,
        `${askerName} asked ${answererName} a question. ${askerName}’s clock was ${clockText(asker)}.`,
      ],
      [
        answerer.id,
        answer.sentAt,
        `${answererName} answered at once. ${answererName}’s clock was ${clockText(answerer)}.`,
      ],
      [asker.id, answer.arrivesAt, `So the answer’s timestamp was ${reversalText} earlier than the question’s.`],
    ],
  };
};

const secondsText = (ms: Milliseconds) => `${Number((ms / 1_000).toFixed(1))} s`;

export const concept = (): Concept => ({
  name: 'clock skew',
  definition: 'logical clocks avoid it, because they count events instead of seconds',
  linkTitle: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978',
  href: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
  citation: 'Fidge, 1988, and Mattern, 1989, for vector clocks',
});

export const labels: ArrowLabels<LabTypes> = {
  ask: ({ stamp }) => `question, at ${minutesAndSeconds(stamp.wallClockMs)}`,
  'ask-answer': ({ stamp }) => `answer, at ${minutesAndSeconds(stamp.wallClockMs)}`,
};
