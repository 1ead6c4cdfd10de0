import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import { ME, type LabTypes, CAKE, CLEANING } from './chat.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Diagram, CellEntry } from '../../../room/activity/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/**
 * Explains a finished round of the chat lab, in up to three `moments`, each [node, time, caption]. The first node asks
 * who wants cake, and others call ‘Me!’. A node `isMisled` if it showed a call before that question, and its student
 * then picks a `cleaner`. The setting `order` can be causal ('causes first') or total ('one list').
 */

/** Shows a student who called ‘Me!’ for the cake, and a phone on which that call arrived before its question. */
export const story: StoryBuilder<LabTypes> = (nodes, { messages, nameOf }, { order }): Story<LabTypes> | string => {
  const [asker, ...others] = nodes;
  const callers = others.filter(({ reported }) => reported.hasCalled);
  const stateLabel = (_id: string, { firstCaller, isMisled, cleaner }: Partial<LabTypes['reported']>) => {
    if (isMisled) return cleaner === undefined ? null : `${nameOf(cleaner)} cleans up`;
    return firstCaller === undefined ? null : `cake: ${nameOf(firstCaller)}`;
  };
  const arrivedMessages = (from: string, to: string) =>
    messages.filter((message) => message.from === from && message.to === to && message.arrivesAt !== null);
  const firstArrivalAt = (from: string, to: string) => arrivedMessages(from, to)[0]?.arrivesAt ?? Infinity;

  if (order === 'one list') {
    const winner = callers.find(({ id, reported }) => reported.firstCaller === id);
    const loser = callers.find(({ id, reported }) => winner && reported.firstCaller === winner.id && id !== winner.id);
    const call = winner && arrivedMessages(winner.id, asker.id)[0];
    const announcement =
      loser && call && arrivedMessages(asker.id, loser.id).find(({ sentAt }) => sentAt >= call.arrivesAt!);
    if (!winner || !loser || !call || !announcement) return 'Only one of you wanted the cake this time. Play it again.';
    const [winnerName, loserName, sequencerName] = [winner, loser, asker].map(({ id }) => nameOf(id));
    return {
      shownNodes: [winner.id, [asker.id, 'sorts the list'], loser.id],
      messages: [call, ...arrivedMessages(loser.id, asker.id).slice(0, 1), announcement],
      stateLabel,
      moments: [
        [winner.id, call.sentAt, `${winnerName} and ${loserName} want the cake. Both tell ${sequencerName}.`],
        [asker.id, call.arrivesAt!, `${winnerName}’s message arrives first, so ${winnerName} is first on the list.`],
        [loser.id, announcement.arrivesAt!, `${loserName}’s phone shows the same list. Nobody argues.`],
      ],
    };
  }

  /** The caller whose ‘Me!’ the story would be about, if this node were the reader. */
  const callerShownOn = ({ reported }: (typeof nodes)[number]) =>
    order === 'as it comes' ? reported.cleaner : reported.firstCaller;
  // The reader is a node that got a call before the question, and so never called itself.
  const reader = others.find((node) => {
    const shownCaller = callerShownOn(node);
    return (
      !node.reported.hasCalled &&
      shownCaller !== undefined &&
      firstArrivalAt(shownCaller, node.id) < firstArrivalAt(asker.id, node.id)
    );
  });
  const caller = reader && callers.find(({ id }) => id === callerShownOn(reader));
  const call = caller && reader && arrivedMessages(caller.id, reader.id)[0];
  const question = reader && arrivedMessages(asker.id, reader.id)[0];
  if (!reader || !caller || !call || !question)
    return 'Every question was quicker than its answers this time. Play it again.';
  const [callerName, readerName] = [nameOf(caller.id), nameOf(reader.id)];
  // Another caller, who was first on their own phone.
  const rival = callers.find(({ id, reported }) => id !== caller.id && reported.firstCaller === id);

  if (order === 'as it comes')
    return {
      shownNodes: [[asker.id, 'asks about cake'], caller.id, reader.id],
      messages: [call, question, ...arrivedMessages(asker.id, caller.id).slice(0, 1)],
      wrongMessages: [question],
      diagram: chatsDiagram(nameOf(asker.id), callerName, readerName, question.arrivesAt! - call.arrivesAt!),
      stateLabel,
      moments: [
        [caller.id, call.sentAt, `${nameOf(asker.id)} asks who wants cake, and ${callerName} answers ‘${ME}’`],
        [
          reader.id,
          call.arrivesAt!,
          `On ${readerName}’s phone, that ‘Me!’ arrives first, and stands under ‘Who cleans up?’`,
        ],
        [
          reader.id,
          reader.reportedAt.cleaner!,
          `So ${readerName} sends ${callerName} to clean up. The question about cake comes too late.`,
        ],
      ],
    };
  return {
    shownNodes: [[asker.id, 'asks about cake'], ...(rival ? [rival.id] : []), caller.id, reader.id],
    messages: [call, question],
    stateLabel,
    moments: [
      ...(rival
        ? [
            [
              rival.id,
              rival.reportedAt.firstCaller!,
              `${nameOf(rival.id)} calls, and is first on that phone. ${callerName} is first on another.`,
            ] as const,
          ]
        : []),
      [
        reader.id,
        call.arrivesAt!,
        `${callerName}’s ‘Me!’ reaches ${readerName} before the question. The phone keeps it for later.`,
      ],
      [
        reader.id,
        question.arrivesAt!,
        `Now the question is there, and ${readerName} sees both in the right order. But whose cake is it?`,
      ],
    ],
  };
};

/** The same three messages on two phones. The calls of other students are left out. */
function chatsDiagram(asker: string, caller: string, reader: string, lateMs: Milliseconds): Diagram {
  const [cleaning, cake, call] = [`${asker}: ‘${CLEANING}’`, `${asker}: ‘${CAKE}’`, `${caller}: ‘${ME}’`];
  const phonePanel = (owner: string, lines: readonly CellEntry[], verdict: string) => ({
    title: `${owner}’s phone`,
    columns: ['In the order of arrival'],
    rows: lines.map((line, nth) => tableRow(`${nth + 1}.`, line)),
    verdict,
  });
  return tableDiagram(
    phonePanel(
      caller,
      [plainEntry(cleaning), shownFromMoment(0, plainEntry(cake)), shownFromMoment(0, highlightedEntry(call))],
      '',
    ),
    phonePanel(
      reader,
      [plainEntry(cleaning), shownFromMoment(1, highlightedEntry(call)), shownFromMoment(2, wrongEntry(cake))],
      `The question about cake was slow. It reached ${reader} ${Math.round(lateMs / 1_000)} seconds after its answer.`,
    ),
  );
}

const LECTURE_NOTES = {
  linkTitle: 'Kleppmann, Distributed Systems lecture notes, chapter 4',
  href: 'https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf',
};

export const concept = ({ order }: LabTypes['settings']): Concept => {
  if (order === 'one list') return { name: 'total order broadcast', ...LECTURE_NOTES };
  return order === 'causes first'
    ? { name: 'causal order', definition: 'it doesn’t say who was first', ...LECTURE_NOTES }
    : {
        name: 'a violation of causality',
        definition: 'causal order means that no answer is shown before its question',
        ...LECTURE_NOTES,
      };
};

export const labels: ArrowLabels<LabTypes> = {
  message: ({ text }) => (text === CAKE ? 'cake?' : text),
  // `pass` takes a message to the sequencer.
  pass: ({ text }) => text,
};
