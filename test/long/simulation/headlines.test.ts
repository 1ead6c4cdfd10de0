import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import { countedGroups, type PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { type LabWithResult, type Measurement, BLANK_LAB } from '#src/room/activity/activity.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { fixedSizesOf } from '#src/lesson/lab-kit/group-size.ts';
import { resultOf } from '#src/lesson/observer/team-lab-view.ts';

/** A class's headline and its table count the same nodes, whoever decided, left or wrote the code. */

type Counts = (numbers: readonly number[], nodes: number) => { readonly [measure: string]: number };

/** For each sentence that counts something: what the table has to say then. Other sentences count nothing. */
const HEADLINES: { readonly [lab: string]: readonly (readonly [sentence: RegExp, counts: Counts])[] } = {
  'all-or-nothing': [
    [/^All or nothing\? (\d+) of/, ([paid]) => ({ paid: paid!, broken: 1 })],
    [/^Nobody paid/, () => ({ paid: 0, broken: 0 })],
    [/^(\d+) of \d+ paid/, ([paid]) => ({ paid: paid!, broken: 0 })],
  ],
  'answer-or-refuse': [
    [
      /gave (\d+) of ([1-9]\d*) customers .* refused (\d+)/,
      ([stale, all, refused]) => ({ cake: stale! / all!, refused: refused! / all! }),
    ],
  ],
  'cash-only': [
    [/^(\d) card payments stopped/, ([stuck]) => ({ stuck: stuck! })],
    [/^(\d) tills got stuck/, ([stuck]) => ({ stuck: stuck! })],
    [/^One till got stuck/, () => ({ stuck: 1 })],
    [/no till got stuck/i, () => ({ stuck: 0 })],
  ],
  'count-the-goals': [
    [/made (\d+) in one shared number.* made (\d+)/, ([one, each]) => ({ overwritten: one!, counter: each! })],
    [/made (\d+) on every phone/, ([each]) => ({ counter: each! })],
  ],
  'did-it-arrive': [[/^(\d+) of you .* sold (\d+)/, ([buyers, sold]) => ({ sold: sold! / buyers! })]],
  'eight-fallacies': [
    [
      /requests took ([\d.]+) seconds.* only (\d+\.\d\d) seconds/,
      ([latency, oneCall]) => ({ latency: latency!, oneCall: oneCall! }),
    ],
  ],
  'fool-the-inspector': [
    [/had €(\d+).* counted €(\d+)\. Some euros were missed\./, ([had, sum]) => ({ missed: had! - sum!, twice: 0 })],
    [
      /had €(\d+).* counted €(\d+)\. Some euros were counted twice/,
      ([had, sum]) => ({ missed: 0, twice: sum! - had! }),
    ],
    [/Even the euros on their way/, () => ({ missed: 0, twice: 0 })],
  ],
  'many-hands': [[/^It took (\d+) seconds/, ([seconds]) => ({ seconds: seconds! })]],
  'mend-the-typo': [
    [/^(\d+) of you mended/, ([edits]) => ({ kept: 1 + edits!, right: 1 })],
    [/tore (\d+) of .* tore none/, ([torn]) => ({ torn: torn!, tornInFugue: 0 })],
  ],
  'one-decision': [
    [/four booked the bus. .* three couldn’t/, () => ({ large: 1, small: 0 })],
    [
      /in (\d+) of (\d+) groups, .* in (\d+)/,
      ([large, groups, small]) => ({ large: large! / groups!, small: small! / groups! }),
    ],
  ],
  'one-lock-for-all': [[/^It took (\d+) notification/, ([flashes]) => ({ flashes: flashes! })]],
  'one-slow-in-twenty': [[/^(\d+) of (\d+) requests/, ([waited, all]) => ({ waited: waited! / all! })]],
  'one-story': [
    [
      /text lost ([\d.]+)% .* paragraphs lost ([\d.]+)%.* for text ([\d.]+)%/,
      ([text, paragraph, letter]) => ({ text: text!, paragraph: paragraph!, letter: letter! }),
    ],
  ],
  'pick-your-model': [
    [/: (\d+) of (\d+) .* ended with/, ([bad, runs]) => ({ safe: 1 - bad! / runs! })],
    [/But (\d+) of (\d+) .* never/, ([never, runs]) => ({ safe: 1, live: 1 - never! / runs! })],
    [/finished in all \d+/, () => ({ safe: 1, live: 1 })],
  ],
  rumours: [
    [/^(\d+) of you never/, ([leftOut]) => ({ leftOut: leftOut! })],
    [
      /after (\d+) rounds and (\d+) calls/,
      ([rounds, calls], nodes) => ({ leftOut: 0, rounds: rounds!, calls: calls! / (nodes - 1) }),
    ],
  ],
  'sleeping-holder': [
    [/accepted the stale write.* rejected it/, () => ({ unchecked: 1, checked: 0 })],
    [/Nobody else had written/, () => ({ unchecked: 0, checked: 0 })],
  ],
  'slow-server': [
    [/a reply took ([\d.]+) seconds/, ([took]) => ({ took: took! })],
    [/refused (\d+)% of/, ([refused]) => ({ refused: refused! / 100 })],
    [/(\d+)% of the replies still/, ([late]) => ({ inVain: late! / 100 })],
    [/(\d+)% of the replies came in time/, ([intime]) => ({ inVain: 1 - intime! / 100 })],
  ],
  'spread-the-news': [
    [/(\d+) of (\d+) nodes.* (\d+) had/, ([told, all, knowing]) => ({ told: told! / all!, knowing: knowing! / all! })],
  ],
  'the-cloakroom': [
    [/(\d+) of \d+ coats changed hands/, ([moved]) => ({ moved: moved! })],
    [/(?:more than|somebody had) (\d+) coats/, ([most]) => ({ most: most! })],
  ],
  'the-duel': [
    [/outbid each other (\d+) times/, ([burned]) => ({ burned: burned!, none: 1 })],
    [/only one was chosen/, () => ({ two: 0, none: 0 })],
  ],
  'the-last-seat': [
    [/seat twice\./, () => ({ board: 2, raft: 1 })],
    [/seat (\d+) times\./, ([sold]) => ({ board: sold!, raft: 1 })],
  ],
  'the-lying-leader': [
    [/all honest lists are the same/, () => ({ split: 0 })],
    [/differ in (\d+) of (\d+) groups/, ([split, groups]) => ({ split: split! / groups! })],
  ],
  'the-playlist': [
    [/Waterloo plays (\d+) times.* plays once/, ([plays]) => ({ yjs: plays!, movable: 1 })],
    [/inside the other/, () => ({ unreachable: 2 })],
  ],
  'the-vanished-write': [
    [/(\d+) of \d+ writes are lost/, ([lost]) => ({ lost: lost! })],
    [/^None of your/, () => ({ lost: 0 })],
    [/named by the fast clock.*other (\d+)/, ([others]) => ({ ahead: 1, lost: 3 * others! })],
  ],
  traitors: [
    [/in (\d+) of (\d+) groups? of three/, ([split, groups]) => ({ threes: split! / groups! })],
    [/in (\d+) of (\d+) groups? of four/, ([split, groups]) => ({ fours: split! / groups! })],
    [/ disagreed in the group of three/, () => ({ threes: 1 })],
    [/ agreed in the group of four/, () => ({ fours: 0 })],
    [/were traitors.* disagreed/, () => ({ tens: 1 })],
  ],
  'two-cash-machines': [
    [/€(\d+) overdrawn/, ([overdrawn]) => ({ overdrawn: overdrawn! })],
    [/turned down (\d+)/, ([refused]) => ({ overdrawn: 0, refused: refused! })],
  ],
  'two-generals': [
    [/(\d+) of (\d+) pairs attacked together/, ([together, pairs]) => ({ together: together! / pairs! })],
    [/of (\d+) pairs .* (\d+) generals? attacked/, ([pairs, alone]) => ({ alone: alone! / pairs! })],
    [/nobody attacked alone/, () => ({ alone: 0 })],
  ],
  'two-kings': [
    [/^(\d+) leaders? during the partition/, ([leaders]) => ({ leaders: leaders! })],
    [/^Nobody led for ([\d.]+) seconds/, ([without]) => ({ without: without! })],
  ],
  'undo-the-coffee': [
    [/^(\d+) of (\d+) orders ended half/, ([half, orders]) => ({ half: half! / orders! })],
    [/orders? (?:was|were) (?:completed|undone)/, () => ({ half: 0 })],
  ],
  'what-came-first': [[/(\d+) of (\d+) answers/, ([wall, answers]) => ({ wall: wall! / answers! })]],
  'where-is-my-post': [[/to ([\d.]+) others, on average/, ([holders]) => ({ holders: holders! })]],
  'who-is-there': [
    [/thought that (\d+) of you were dead/, ([believes]) => ({ believes: believes! })],
    [/had to step down/, () => ({ down: 1 })],
    [/stayed the leader/, () => ({ down: 0 })],
  ],
  'who-knew-what': [[/(\d+) of ([1-9]\d*) pairs/, ([heard, pairs]) => ({ heard: heard! / pairs! })]],
  'who-wants-cake': [
    [/^(\d+) of you were first/, ([owners]) => ({ owners: owners! })],
    [/on (\d+) phones?/, ([wrong]) => ({ wrong: wrong! })],
  ],
  'whose-clock': [[/misjudged the time by (\d+) ms/, ([error]) => ({ error: error! })]],
};

/** The teacher's page adds simulated students up to this number. */
const MIN_NODES = 7;
const SIZES = [1, 2, 5, 12, 30];

const WAYS = ['as usual', 'people decide', 'own code', 'ended early', 'somebody leaves'] as const;
type Way = (typeof WAYS)[number];

/** The same lab, if people choose anything, or if the teacher ends it before a certain step. */
function played(lab: TeamLab, way: Way, step: number): TeamLab {
  const choices = Object.entries(lab.choices).map(([name, choice]) => [
    name,
    { ...choice, simulatedChoice: pickRandom },
  ]);
  if (way === 'people decide') return { ...lab, choices: Object.fromEntries(choices) };
  if (way !== 'ended early') return lab;
  return { ...lab, steps: (settings) => lab.steps(settings).slice(0, step % lab.steps(settings).length) };
}

/** Headlines are rounded. */
const isSame = (said: number, { value, isShare }: Measurement) => Math.abs(said - value) <= (isShare ? 0.0051 : 0.51);

test.each(TEAM_LABS)('the headline and the table of $name count the same', async ({ name, load }) => {
  const lab: TeamLab = withSystemModels(await load());
  const cases = Object.entries({ [DEFAULT_VARIANT]: {}, ...lab.variants }).flatMap(([variant, some]) =>
    SIZES.flatMap((size) => WAYS.map((way) => ({ variant, some, size, way }))),
  );
  const problems: string[] = [];
  let compared = 0;
  cases.forEach(({ variant, some, size, way }, i) => {
    const settings = { ...defaultSettings(lab), ...some };
    const { groups } = playRound(played(lab, way, i), settings, i, {
      nodes: Math.max(size, MIN_NODES, sumOf(fixedSizesOf(lab, settings))),
      reportLossShare: 0,
      isBrief: true,
      actions: way === 'somebody leaves' ? [{ do: 'leave', place: -1 }] : [],
    });
    if (groups.length === 0) return;
    const [first, ...others] = groups;
    const seen = way === 'own code' ? [first!.map((one) => ({ ...one, ownCode: {} })), ...others] : groups;
    const activity = { ...BLANK_LAB, settings: settings as LabWithResult['settings'] };
    const { result, measures, own } = resultOf(lab, activity, seen as unknown as PlayerGroups<AnyLabTypes>, false);
    const where = `‘${variant}’ with ${size}, ${way}`;
    for (const text of [result!, JSON.stringify(Object.values(own))])
      if (/undefined|NaN|Infinity|null/.test(text)) problems.push(`${where}: ${text}`);
    for (const [sentence, counts] of HEADLINES[name] ?? []) {
      const numbers = sentence.exec(result!)?.slice(1).map(Number);
      if (numbers === undefined) continue;
      compared++;
      for (const [measure, said] of Object.entries(
        counts(numbers, countedGroups(seen as typeof groups).flat().length),
      )) {
        const found = measures!.find((one) => one.name === measure);
        if (!found || !isSame(said, found)) problems.push(`${where}: ${result} But ${measure} is ${found?.value}.`);
      }
    }
  });
  expect(problems).toEqual([]);
  if (name in HEADLINES) expect(compared).toBeGreaterThan(0);
});
