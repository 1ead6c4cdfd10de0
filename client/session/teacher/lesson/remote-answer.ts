import { handbookNotesAt } from '#src/course/handbook/speaker-notes.ts';
import { prompterOf, type RemoteAnswer } from '#src/lesson/lead/prompter.ts';
import { recordOf } from '#src/lesson/lead/screens.ts';
import type { AuthoredText } from '#src/room/hidden.ts';
import { hideAuthor, hideWords } from '#src/room/hiding.ts';
import type { RemoteRequest } from '#src/room/remote.ts';
import type { TaughtRoom } from '../taught-room.ts';
import type { LabWatch } from './lab-watch.ts';
import type { LeadRunner } from './lead-runner.ts';

export interface LeadingPage {
  readonly room: TaughtRoom;
  readonly runner: LeadRunner;
  readonly labWatch: LabWatch;
  /** The words that were on the projector when the phone last asked for them. */
  readonly listedWords: readonly AuthoredText[];
}

/** Does what the teacher's phone asks of the leading page. The server has checked its key, and its request. */
export async function answerRemote(request: RemoteRequest, page: LeadingPage): Promise<RemoteAnswer> {
  const { room, runner, labWatch } = page;
  const { observer } = room;
  if (request.do === 'press') runner.dispatch({ type: 'press', press: { button: request.button, seen: request.seen } });
  const problem = request.do === 'hide' ? await hide(request, page) : null;
  const view = labWatch.viewOf(recordOf(observer.roomState));
  const votes = view?.phase === 'ask' ? { answeredCount: view.answeredCount, expectedCount: view.expectedCount } : null;
  const answer = { prompter: prompterOf(runner.state, votes, view ? handbookNotesAt(view) : []), problem };
  if (request.do !== 'list words') return answer;
  const { authors } = observer.roomState.choices.hidden;
  const students = observer.nodes().map(({ id, name }) => ({ id, name, isHidden: authors.includes(id) }));
  return { ...answer, words: { onProjector: page.listedWords, students } };
}

/** Only real students and their words can be hidden, or a stolen key could fill the list of what is. */
async function hide({ by, words }: Extract<RemoteRequest, { do: 'hide' }>, page: LeadingPage): Promise<string | null> {
  const { observer, commands } = page.room;
  const isStudent = observer.nodes().some(({ id }) => id === by);
  if (words === null && !isStudent) return 'This student has left. Update the list.';
  if (words !== null && !page.listedWords.some((shown) => shown.by === by && shown.text === words))
    return 'These words aren’t in the list. Update it.';
  const change = words === null ? hideAuthor(by, observer.formerNameOf(by)) : hideWords(by, words);
  return (await commands.changeHidden(change))?.message ?? null;
}
