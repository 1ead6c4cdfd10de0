import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ME, type LabTypes, CAKE, CLEANING } from './chat.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram, HoldingsItem } from '../../../room/lesson/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/** Somebody who wanted cake, and a phone on which that meant something else. */
export const story: StoryBuilder<LabTypes> = (all, { messages, nameOf }, { order }): Story<LabTypes> | string => {
  const [asker, ...others] = all;
  const callers = others.filter(({ reported }) => reported.called);
  const shows = (_id: string, { first, wrong, sends }: Partial<LabTypes['reported']>) => {
    if (wrong) return sends === undefined ? null : `${nameOf(sends)} cleans up`;
    return first === undefined ? null : `cake: ${nameOf(first)}`;
  };
  const between = (from: string, to: string) =>
    messages.filter((one) => one.from === from && one.to === to && one.arrivesAt !== null);
  const arrival = (from: string, to: string) => between(from, to)[0]?.arrivesAt ?? Infinity;

  if (order === 'one list') {
    const winner = callers.find(({ id, reported }) => reported.first === id);
    const loser = callers.find(({ id, reported }) => winner && reported.first === winner.id && id !== winner.id);
    const call = winner && between(winner.id, asker.id)[0];
    const news = loser && call && between(asker.id, loser.id).find(({ sentAt }) => sentAt >= call.arrivesAt!);
    if (!winner || !loser || !call || !news) return 'Only one of you wanted the cake this time. Play it again.';
    const [a, b, sorter] = [winner, loser, asker].map(({ id }) => nameOf(id));
    return {
      who: [winner.id, [asker.id, 'sorts the list'], loser.id],
      messages: [call, ...between(loser.id, asker.id).slice(0, 1), news],
      shows,
      moments: [
        [winner.id, call.sentAt, `${a} and ${b} want the cake. Both tell ${sorter}.`],
        [asker.id, call.arrivesAt!, `${a}’s message arrives first, so ${a} is first on the list.`],
        [loser.id, news.arrivesAt!, `${b}’s phone shows the same list. Nobody argues.`],
      ],
    };
  }

  /** Whose ‘Me!’ the story is about, on this phone. */
  const namedBy = ({ reported }: (typeof all)[number]) => (order === 'as it comes' ? reported.sends : reported.first);
  // Others never called, because somebody was quicker.
  const reader = others.find((one) => {
    const named = namedBy(one);
    return !one.reported.called && named !== undefined && arrival(named, one.id) < arrival(asker.id, one.id);
  });
  const caller = reader && callers.find(({ id }) => id === namedBy(reader));
  const call = caller && reader && between(caller.id, reader.id)[0];
  const question = reader && between(asker.id, reader.id)[0];
  if (!reader || !caller || !call || !question)
    return 'Every question was quicker than its answers this time. Play it again.';
  const [name, other] = [nameOf(caller.id), nameOf(reader.id)];
  const rival = callers.find(({ id, reported }) => id !== caller.id && reported.first === id);

  if (order === 'as it comes')
    return {
      who: [[asker.id, 'asks about cake'], caller.id, reader.id],
      messages: [call, question, ...between(asker.id, caller.id).slice(0, 1)],
      wrongMessages: [question],
      diagram: chatsDiagram(nameOf(asker.id), name, other, question.arrivesAt! - call.arrivesAt!),
      shows,
      moments: [
        [caller.id, call.sentAt, `${nameOf(asker.id)} asks who wants cake, and ${name} answers ‘${ME}’`],
        [
          reader.id,
          call.arrivesAt!,
          `On ${other}’s phone, that ‘Me!’ arrives first, and stands under ‘Who cleans up?’`,
        ],
        [reader.id, reader.at.sends!, `So ${other} sends ${name} to clean up. The question about cake comes too late.`],
      ],
    };
  return {
    who: [[asker.id, 'asks about cake'], ...(rival ? [rival.id] : []), caller.id, reader.id],
    messages: [call, question],
    shows,
    moments: [
      ...(rival
        ? [
            [
              rival.id,
              rival.at.first!,
              `${nameOf(rival.id)} calls, and is first on that phone. ${name} is first on another.`,
            ] as const,
          ]
        : []),
      [
        reader.id,
        call.arrivesAt!,
        `${name}’s ‘Me!’ reaches ${other} before the question. The phone keeps it for later.`,
      ],
      [
        reader.id,
        question.arrivesAt!,
        `Now the question is there, and ${other} sees both in the right order. But whose cake is it?`,
      ],
    ],
  };
};

/** The same three messages on two phones. Those of others who called are left out. */
function chatsDiagram(asker: string, caller: string, reader: string, lateMs: Milliseconds): Diagram {
  const [cleaning, cake, call] = [`${asker}: ‘${CLEANING}’`, `${asker}: ‘${CAKE}’`, `${caller}: ‘${ME}’`];
  const chatOf = (owner: string, lines: readonly HoldingsItem[], verdict: string) => ({
    title: `${owner}’s phone`,
    columns: ['In the order of arrival'],
    rows: lines.map((line, nth) => row(`${nth + 1}.`, line)),
    verdict,
  });
  return holdings(
    chatOf(caller, [plain(cleaning), shownAt(0, plain(cake)), shownAt(0, marked(call))], ''),
    chatOf(
      reader,
      [plain(cleaning), shownAt(1, marked(call)), shownAt(2, wrong(cake))],
      `The question about cake was slow. It reached ${reader} ${Math.round(lateMs / 1_000)} seconds after its answer.`,
    ),
  );
}

const READ = {
  read: 'Kleppmann, Distributed Systems lecture notes, chapter 4',
  href: 'https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf',
};

export const concept = ({ order }: LabTypes['settings']): Concept => {
  if (order === 'one list') return { name: 'total order broadcast', ...READ };
  return order === 'causes first'
    ? { name: 'causal order', more: 'it doesn’t say who was first', ...READ }
    : {
        name: 'a violation of causality',
        more: 'causal order means that no answer is shown before its question',
        ...READ,
      };
};

export const labels: Labels<LabTypes> = {
  message: ({ says }) => (says === CAKE ? 'cake?' : says),
  pass: ({ says }) => says,
};
