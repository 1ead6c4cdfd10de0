import type { TeamLab, DefinedLab, LabNames, Lab } from '../lesson/lab-kit/kinds.ts';
import type { ClassPlay } from '../lesson/lab-kit/class-play.ts';
import { OWN_CHAPTER, OWN_LABS } from './own-labs.ts';

/**
 * The table of contents of the course. A lab is an experiment that a class predicts and then plays, and a new one is a
 * folder in `labs/` and an entry here.
 */

export interface ListedLab<Kind extends Lab = Lab> extends LabNames {
  /** The topic as a question, which lists of labs show with the title. */
  readonly teaser: string;
  /** An estimate, for a lab that is longer or shorter than most. */
  readonly minutes?: number;
  /** Rejects if the lab can't be downloaded. */
  readonly load: () => Promise<Kind>;
  /**
   * The view ‘What if …?’ replays a round with one message changed. If the lab's protocol sends no messages, pages show
   * this sentence instead.
   */
  readonly whyNoWhatIf?: string;
  /** The whole class plays it on the shared board. It's in `class-labs/`, and has no protocol to simulate or rewrite. */
  readonly isClassLab?: true;
  /** Its protocol is in `lab.ts`, with all else. So students can't rewrite it, and it has no exercise. */
  readonly isOneFile?: true;
  /**
   * It teaches the same as that lab, so the course only has its puzzle, and that lab offers its round as a variant. It keeps
   * its name and its protocol, which students rewrite and hand in.
   */
  readonly variantOf?: string;
  /** With `variantOf`: the chapter under which the handbook lists it. */
  readonly chapter?: string;
}

interface Chapter {
  readonly title: string;
  readonly labs: readonly ListedLab[];
}

type Entry = Omit<ListedLab, 'load'> & { readonly module: () => Promise<{ readonly default: DefinedLab | ClassPlay }> };

/** A lab's own files have neither its name nor its title. It gets them here. */
const listed = ({ module, ...entry }: Entry): ListedLab => ({
  ...entry,
  load: async () => ({ ...(await module()).default, name: entry.name, title: entry.title }),
});

/** They come together, so that a class can go on to the next one without the server. */
const loadClassLabs = () =>
  Promise.all([
    import('./class-labs/one-list-two-sides.ts'),
    import('./class-labs/the-sides-disagree.ts'),
    import('./class-labs/a-wrong-clock.ts'),
  ]);

const CLASS_LAB = {
  isClassLab: true,
  whyNoWhatIf:
    'This lab has no ‘What if …?’, because it sends no messages of its own: your nodes used the class’s board.',
} as const;

const CONTENTS: readonly { readonly title: string; readonly labs: readonly Entry[] }[] = [
  {
    title: 'The first lesson',
    labs: [
      {
        name: 'spread-the-news',
        title: 'Spread the news',
        teaser: 'Each tells two. Does everybody hear it?',
        module: () => import('./labs/spread-the-news/lab.ts'),
      },
      {
        name: 'who-knew-what',
        title: 'Who knew what?',
        teaser: 'Had the later sender heard of your message?',
        minutes: 10,
        module: () => import('./labs/who-knew-what/lab.ts'),
      },
      {
        name: 'one-list-two-sides',
        title: 'One list, two sides',
        teaser: 'Whose things are left when the partition heals?',
        minutes: 10,
        module: async () => (await loadClassLabs())[0],
        ...CLASS_LAB,
      },
      {
        name: 'one-decision',
        title: 'One decision',
        teaser: 'Which side of a wall can book the bus?',
        minutes: 10,
        module: () => import('./labs/one-decision/lab.ts'),
      },
    ],
  },
  {
    title: 'Messages',
    labs: [
      {
        name: 'did-it-arrive',
        title: 'Did it arrive?',
        teaser: 'No answer came. What happened?',
        module: () => import('./labs/did-it-arrive/lab.ts'),
      },
      {
        name: 'two-generals',
        title: 'Two generals',
        teaser: 'How many messages make it safe?',
        module: () => import('./labs/two-generals/lab.ts'),
      },
      {
        name: 'how-long',
        title: 'How long do you wait?',
        teaser: 'Dead, or just slow?',
        module: () => import('./labs/how-long/lab.ts'),
      },
      {
        name: 'slow-server',
        title: 'The slow server',
        teaser: 'What do impatient callers do to it?',
        module: () => import('./labs/slow-server/lab.ts'),
      },
      {
        name: 'cash-only',
        title: 'Cash only',
        teaser: 'Can one silent bank close a shop?',
        module: () => import('./labs/cash-only/lab.ts'),
      },
      {
        name: 'one-slow-in-twenty',
        title: 'One slow in twenty',
        teaser: 'How often does the whole class wait?',
        module: () => import('./labs/one-slow-in-twenty/lab.ts'),
      },
      {
        name: 'many-hands',
        title: 'Many hands',
        teaser: 'Are many always faster than one?',
        module: () => import('./labs/many-hands/lab.ts'),
      },
      {
        name: 'pass-it-on',
        title: 'Pass it on',
        teaser: 'The sender crashes half-way. Who gets the news?',
        minutes: 5,
        module: () => import('./labs/pass-it-on/lab.ts'),
        isOneFile: true,
      },
      {
        name: 'rumours',
        title: 'Rumours',
        teaser: 'How soon does everyone know?',
        module: () => import('./labs/rumours/lab.ts'),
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
        module: () => import('./labs/whose-clock/lab.ts'),
      },
      {
        name: 'who-wants-cake',
        title: 'Who wants cake?',
        teaser: 'What if an answer overtakes its question?',
        module: () => import('./labs/who-wants-cake/lab.ts'),
      },
      {
        name: 'fool-the-inspector',
        title: 'Fool the inspector',
        teaser: 'Everyone is honest. Can the sum be wrong?',
        module: () => import('./labs/fool-the-inspector/lab.ts'),
      },
      {
        name: 'wait-out-the-doubt',
        title: 'Wait it out',
        teaser: 'What does a bad clock cost?',
        module: () => import('./labs/wait-out-the-doubt/lab.ts'),
      },
      {
        name: 'eight-fallacies',
        title: 'Eight fallacies',
        teaser: 'What do programmers take for granted?',
        module: () => import('./labs/eight-fallacies/lab.ts'),
      },
      {
        name: 'sleeping-holder',
        title: 'Asleep with the lock',
        teaser: 'Is it still yours when you wake up?',
        module: () => import('./labs/sleeping-holder/lab.ts'),
      },
      {
        name: 'who-is-there',
        title: 'Who’s there?',
        teaser: 'Can a living leader be voted dead?',
        module: () => import('./labs/who-is-there/lab.ts'),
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
        module: () => import('./labs/two-kings/lab.ts'),
      },
      {
        name: 'same-steps',
        title: 'Same steps',
        teaser: 'Same commands, same order. Same result?',
        minutes: 5,
        module: () => import('./labs/same-steps/lab.ts'),
        isOneFile: true,
      },
      {
        name: 'the-duel',
        title: 'The duel',
        teaser: 'Can two colours both win a majority?',
        module: () => import('./labs/the-duel/lab.ts'),
      },
      {
        name: 'traitors',
        title: 'Traitors',
        teaser: 'Can three agree if one of them lies?',
        module: () => import('./labs/traitors/lab.ts'),
      },
      {
        name: 'the-lying-leader',
        title: 'The lying leader',
        teaser: 'Can a liar split you, and what does it cost to stop it?',
        module: () => import('./labs/the-lying-leader/lab.ts'),
      },
      {
        name: 'all-or-nothing',
        title: 'All or nothing',
        teaser: 'The coordinator is gone. May you back out?',
        module: () => import('./labs/all-or-nothing/lab.ts'),
      },
      {
        name: 'undo-the-coffee',
        title: 'Undo the coffee',
        teaser: 'The card is refused. What about the coffee?',
        module: () => import('./labs/undo-the-coffee/lab.ts'),
      },
      {
        name: 'pick-your-model',
        title: 'Pick your model',
        teaser: 'What can an algorithm promise?',
        module: () => import('./labs/pick-your-model/lab.ts'),
        whyNoWhatIf:
          'This lab has no ‘What if …?’, because your nodes sent each other no messages: each of them ran simulations.',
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
        module: () => import('./labs/the-vanished-write/lab.ts'),
      },
      {
        name: 'the-sides-disagree',
        title: 'The sides disagree',
        teaser: 'Two captains. Whom does a CRDT keep?',
        module: async () => (await loadClassLabs())[1],
        ...CLASS_LAB,
      },
      {
        name: 'a-wrong-clock',
        title: 'A wrong clock',
        teaser: 'Does the last write really win?',
        minutes: 5,
        module: async () => (await loadClassLabs())[2],
        ...CLASS_LAB,
      },
      {
        name: 'count-the-goals',
        title: 'Count the goals',
        teaser: 'Will 30 taps make 30?',
        module: () => import('./labs/count-the-goals/lab.ts'),
      },
      {
        name: 'one-story',
        title: 'One story',
        teaser: 'How much vanishes even without a partition?',
        module: () => import('./labs/one-story/lab.ts'),
      },
      {
        name: 'mend-the-typo',
        title: 'Mend the typo',
        teaser: 'If every edit is kept, is the text right?',
        module: () => import('./labs/mend-the-typo/lab.ts'),
      },
      {
        name: 'the-playlist',
        title: 'The playlist',
        teaser: 'How often will the song play?',
        module: () => import('./labs/the-playlist/lab.ts'),
      },
      {
        name: 'the-last-seat',
        title: 'The last seat',
        teaser: 'All replicas agree. Is all well?',
        module: () => import('./labs/the-last-seat/lab.ts'),
      },
      {
        name: 'where-is-my-post',
        title: 'Where is my post?',
        teaser: 'How can it vanish, and come back?',
        module: () => import('./labs/where-is-my-post/lab.ts'),
      },
      {
        name: 'read-it-twice',
        title: 'Read it twice',
        teaser: 'Can the old price come back?',
        minutes: 5,
        module: () => import('./labs/read-it-twice/lab.ts'),
        isOneFile: true,
      },
      {
        name: 'the-cloakroom',
        title: 'The cloakroom',
        teaser: 'One of you goes home. What has to move?',
        module: () => import('./labs/the-cloakroom/lab.ts'),
      },
      {
        name: 'two-cash-machines',
        title: 'Two cash machines',
        teaser: 'Pay out, or turn customers away?',
        module: () => import('./labs/two-cash-machines/lab.ts'),
      },
      {
        name: 'one-lock-for-all',
        title: 'One lock for all',
        teaser: 'How many are woken for nothing?',
        module: () => import('./labs/one-lock-for-all/lab.ts'),
        whyNoWhatIf:
          'This lab has no ‘What if …?’, because it sends no messages of its own: your nodes only used the class’s store.',
      },
      {
        name: 'answer-or-refuse',
        title: 'Answer or refuse?',
        teaser: 'An old price, or none at all?',
        module: () => import('./labs/answer-or-refuse/lab.ts'),
      },
    ],
  },
  ...(OWN_LABS.length > 0 ? [{ title: OWN_CHAPTER, labs: OWN_LABS }] : []),
];

const VARIANTS_WITH_PROTOCOLS: readonly Entry[] = [
  {
    name: 'what-came-first',
    title: 'Which came first?',
    teaser: 'Can an answer come before its question?',
    module: () => import('./labs/what-came-first/lab.ts'),
    variantOf: 'who-knew-what',
    chapter: 'Time',
  },
];

export const CHAPTERS: readonly Chapter[] = CONTENTS.map(({ title, labs }) => ({ title, labs: labs.map(listed) }));

export const LABS: readonly ListedLab[] = [
  ...CHAPTERS.flatMap(({ labs }) => labs),
  ...VARIANTS_WITH_PROTOCOLS.map(listed),
];

export const variantLabsOf = (name: string): readonly ListedLab[] => LABS.filter(({ variantOf }) => variantOf === name);
/** Our labs in which teams run a protocol, which the simulator can play. */
export const TEAM_LABS = LABS.filter(
  (lab): lab is ListedLab<TeamLab> => !lab.isClassLab && !OWN_LABS.some(({ name }) => name === lab.name),
);

/** Those whose protocols students can read beside the round, rewrite and hand in. */
export const EXERCISE_LABS = TEAM_LABS.filter(({ isOneFile }) => !isOneFile);

export const hasExercise = (name: string): boolean => EXERCISE_LABS.some((lab) => lab.name === name);

export function whyNoWhatIf(name: string): string | undefined {
  return LABS.find((lab) => lab.name === name)?.whyNoWhatIf;
}

/**
 * Rejects if the lab can't be loaded.
 * @returns null if no lab has that name: it may be newer than this page
 */
export async function labNamed(name: string): Promise<Lab | null> {
  return LABS.find((lab) => lab.name === name)?.load() ?? null;
}
