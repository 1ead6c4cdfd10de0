import type { Watch } from '../room/choices.ts';
import type { AnyLab } from './lab.ts';

/** The table of contents of the course: a new lab is a folder, and a line here. */

interface Entry {
  /** The name of its folder. */
  readonly name: string;
  readonly title: string;
  /** The topic, as a question. */
  readonly teaser: string;
  /** Labs are loaded when they are opened. */
  readonly load: () => Promise<{ readonly default: AnyLab }>;
  /**
   * Another way to show the class on the teacher's stage, opened by a key. It's in `client/labs/NAME/Class.svelte`,
   * and also works without the lab.
   */
  readonly view?: { readonly title: string; readonly key: string };
  /** The thing to watch whose picture shows the lab's rounds on the projector. */
  readonly watch?: Watch;
}

interface Chapter {
  readonly title: string;
  readonly labs: readonly Entry[];
}

export const CHAPTERS: readonly Chapter[] = [
  {
    title: 'Messages',
    labs: [
      {
        name: 'did-it-arrive',
        title: 'Did it arrive?',
        teaser: 'No answer came. What happened?',
        load: () => import('./did-it-arrive/lab.ts'),
      },
      {
        name: 'two-generals',
        title: 'Two generals',
        teaser: 'How many messages make it safe?',
        load: () => import('./two-generals/lab.ts'),
      },
      {
        name: 'how-long',
        title: 'How long do you wait?',
        teaser: 'Dead, or just slow?',
        load: () => import('./how-long/lab.ts'),
      },
      {
        name: 'slow-server',
        title: 'The slow server',
        teaser: 'What do impatient callers do to it?',
        load: () => import('./slow-server/lab.ts'),
      },
      {
        name: 'cash-only',
        title: 'Cash only',
        teaser: 'Can one silent bank close a shop?',
        load: () => import('./cash-only/lab.ts'),
      },
      {
        name: 'one-slow-in-twenty',
        title: 'One slow in twenty',
        teaser: 'How often does the whole class wait?',
        load: () => import('./one-slow-in-twenty/lab.ts'),
      },
      {
        name: 'many-hands',
        title: 'Many hands',
        teaser: 'Are many always faster than one?',
        load: () => import('./many-hands/lab.ts'),
      },
      {
        name: 'rumours',
        title: 'Rumours',
        teaser: 'How soon does everyone know?',
        load: () => import('./rumours/lab.ts'),
        watch: 'gossip',
      },
    ],
  },
  {
    title: 'Time',
    labs: [
      {
        name: 'whose-clock',
        title: 'Whose clock is right?',
        teaser: 'Can you tell that yours is wrong?',
        load: () => import('./whose-clock/lab.ts'),
      },
      {
        name: 'what-came-first',
        title: 'Which came first?',
        teaser: 'Can an answer come before its question?',
        load: () => import('./what-came-first/lab.ts'),
        watch: 'clocks',
      },
      {
        name: 'who-wants-cake',
        title: 'Who wants cake?',
        teaser: 'What if an answer overtakes its question?',
        load: () => import('./who-wants-cake/lab.ts'),
      },
      {
        name: 'fool-the-inspector',
        title: 'Fool the inspector',
        teaser: 'Everyone is honest. Can the sum be wrong?',
        load: () => import('./fool-the-inspector/lab.ts'),
      },
      {
        name: 'wait-out-the-doubt',
        title: 'Wait it out',
        teaser: 'What does a bad clock cost?',
        load: () => import('./wait-out-the-doubt/lab.ts'),
      },
      {
        name: 'eight-fallacies',
        title: 'Eight fallacies',
        teaser: 'What do programmers take for granted?',
        load: () => import('./eight-fallacies/lab.ts'),
      },
      {
        name: 'sleeping-holder',
        title: 'Asleep with the lock',
        teaser: 'Is it still yours when you wake up?',
        load: () => import('./sleeping-holder/lab.ts'),
      },
      {
        name: 'who-is-there',
        title: 'Who’s there?',
        teaser: 'Can a living leader be voted dead?',
        load: () => import('./who-is-there/lab.ts'),
        view: { title: 'Who believes whom', key: 'b' },
      },
    ],
  },
  {
    title: 'Agreement',
    labs: [
      {
        name: 'two-kings',
        title: 'Two kings',
        teaser: 'Who leads a split class?',
        load: () => import('./two-kings/lab.ts'),
        watch: 'leader',
      },
      {
        name: 'the-duel',
        title: 'The duel',
        teaser: 'Can two proposers block each other?',
        load: () => import('./the-duel/lab.ts'),
      },
      {
        name: 'traitors',
        title: 'Traitors',
        teaser: 'Can three agree if one of them lies?',
        load: () => import('./traitors/lab.ts'),
      },
      {
        name: 'the-lying-leader',
        title: 'The lying leader',
        teaser: 'What does it cost to trust nobody?',
        load: () => import('./the-lying-leader/lab.ts'),
      },
      {
        name: 'all-or-nothing',
        title: 'All or nothing',
        teaser: 'The coordinator is gone. May you back out?',
        load: () => import('./all-or-nothing/lab.ts'),
      },
      {
        name: 'undo-the-coffee',
        title: 'Undo the coffee',
        teaser: 'What does the customer see halfway?',
        load: () => import('./undo-the-coffee/lab.ts'),
      },
      {
        name: 'pick-your-model',
        title: 'Pick your model',
        teaser: 'What can an algorithm promise?',
        load: () => import('./pick-your-model/lab.ts'),
      },
    ],
  },
  {
    title: 'Data',
    labs: [
      {
        name: 'the-vanished-write',
        title: 'The write that vanished',
        teaser: 'Whose edit survives?',
        load: () => import('./the-vanished-write/lab.ts'),
      },
      {
        name: 'the-shared-board',
        title: 'The shared board',
        teaser: 'What happens to edits made on both sides of a split?',
        load: () => import('./the-shared-board/lab.ts'),
      },
      {
        name: 'count-the-goals',
        title: 'Count the goals',
        teaser: 'Will 30 taps make 30?',
        load: () => import('./count-the-goals/lab.ts'),
      },
      {
        name: 'one-story',
        title: 'One story',
        teaser: 'How much vanishes even without a split?',
        load: () => import('./one-story/lab.ts'),
      },
      {
        name: 'mend-the-typo',
        title: 'Mend the typo',
        teaser: 'If every edit is kept, is the text right?',
        load: () => import('./mend-the-typo/lab.ts'),
      },
      {
        name: 'the-playlist',
        title: 'The playlist',
        teaser: 'How often will the song play?',
        load: () => import('./the-playlist/lab.ts'),
      },
      {
        name: 'the-last-seat',
        title: 'The last seat',
        teaser: 'All boards agree. Is all well?',
        load: () => import('./the-last-seat/lab.ts'),
      },
      {
        name: 'where-is-my-post',
        title: 'Where is my post?',
        teaser: 'How can it vanish, and come back?',
        load: () => import('./where-is-my-post/lab.ts'),
      },
      {
        name: 'the-cloakroom',
        title: 'The cloakroom',
        teaser: 'One of you goes home. What has to move?',
        load: () => import('./the-cloakroom/lab.ts'),
      },
      {
        name: 'two-cash-machines',
        title: 'Two cash machines',
        teaser: 'Pay out, or turn customers away?',
        load: () => import('./two-cash-machines/lab.ts'),
      },
      {
        name: 'one-lock-for-all',
        title: 'One lock for all',
        teaser: 'How many are woken for nothing?',
        load: () => import('./one-lock-for-all/lab.ts'),
      },
      {
        name: 'answer-or-refuse',
        title: 'Answer or refuse?',
        teaser: 'Which side gets the complaints?',
        load: () => import('./answer-or-refuse/lab.ts'),
      },
    ],
  },
];

export const LABS: readonly Entry[] = CHAPTERS.flatMap(({ labs }) => labs);

/**
 * Rejects if the lab can't be loaded.
 * @returns null if no lab has that name: it may be newer than this page
 */
export async function labNamed(name: string): Promise<AnyLab | null> {
  const found = LABS.find((lab) => lab.name === name);
  return found ? (await found.load()).default : null;
}
