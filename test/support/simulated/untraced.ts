import { isDeepStrictEqual } from 'node:util';
import { QUEUE_CAPACITY, SPIKE, TIMEOUT_MS, WORKERS } from '#src/course/labs/slow-server/calls.ts';
import { type AnyLab, type AnyLabTypes, type Message, type Seen, sumOf } from '#src/lesson/lab-kit/lab.ts';
import type { Actor, Panel, Slide, Thing } from '#src/room/slides/slide.ts';
import { actorsIn, arrowsIn } from '#src/room/slides/view.ts';
import { textOf, type Words, isQuote } from '#src/room/slides/words.ts';

/** Checks a slide's solid panels against the trace of their round, without the lab's own `analyse`. */

/** A text, and the nodes that it names, stands beside or encloses. */
interface Claim {
  readonly words: Words;
  readonly about: readonly string[];
}

type Round = ReturnType<typeof roundOf>;

/** What a text must look like, with N for each number, and whether its numbers are right. */
type Rule = readonly [
  RegExp,
  (numbers: readonly [number, ...number[]], about: readonly string[], text: string) => boolean,
];

function roundOf({ groups, settings, historyOf }: Seen<AnyLabTypes>) {
  const players = groups.flat();
  return {
    groups,
    settings,
    players,
    messages: groups.flatMap((group) => historyOf(group).messages),
    queues: historyOf(groups[0]).reports.flatMap(({ reported }) =>
      reported.queue ? { ...reported.queue, second: reported.elapsedS, arrivals: reported.arrivals } : [],
    ),
    playerOf: (id: string | undefined) => players.find((player) => player.id === id),
  };
}

const are =
  (...expected: number[]) =>
  (numbers: readonly number[]) =>
    isDeepStrictEqual(numbers, expected);

const tenths = (value: number) => Number(value.toFixed(1));
const fieldOf = ({ body }: Message<AnyLabTypes>, name: string) => Reflect.get(body ?? {}, name);
const arrived = (messages: Round['messages'], wanted: string) =>
  messages.filter(({ type, arrivesAt }) => type === wanted && arrivesAt !== null);
const countOf = ({ role = [] }: Actor) => Number(/^(\d+) more/.exec(textOf(role, String))?.[1] ?? 1);

const RULES: { readonly [lab: string]: (round: Round, panel: Panel) => readonly Rule[] } = {
  'spread-the-news': ({ players, messages }) => {
    const news = arrived(messages, 'news');
    const told = new Set([players[0]!.id, ...news.map(({ to }) => to)]);
    const answered = new Set(
      arrived(messages, 'ask-answer').flatMap((answer) => (fieldOf(answer, 'hasNews') ? answer.to : [])),
    );
    const wayCount = new Set(news.map(({ from, to }) => `${from} ${to}`)).size;
    return [
      [/reached N of N nodes/, are(told.size, players.length)],
      [/^Never told: N/, are(players.length - told.size)],
      [/^N of N messages went/, are(wayCount - (told.size - 1), wayCount)],
      [/^After asking, N of N/, are(told.size + answered.size, players.length)],
    ];
  },
  'who-knew-what': () => [],
  'one-decision': ({ groups, messages }, panel) => {
    const leader = actorsIn(panel)[0]?.id;
    const term = Number(/\d+/.exec(textOf(panel.title ?? [], String)));
    const countWith = (id: string | undefined, yeses: readonly Message<AnyLabTypes>[]) =>
      1 + new Set(yeses.flatMap(({ from, to }) => (to === id ? from : []))).size;
    const votesIn = (inTerm: number) =>
      arrived(messages, 'vote').filter(({ body }) => isDeepStrictEqual(body, { term: inTerm, isGranted: true }));
    const confirmations = arrived(messages, 'appended').filter((message) => fieldOf(message, 'isStored'));
    return [
      [/^N of N groups$/, are(4, groups.length)],
      [/[Tt]erm N$/, ([won], [id = leader]) => countWith(id, votesIn(won)) >= 4],
      [/N of N votes/, are(countWith(leader, votesIn(term)), 7)],
      [/^N of N: .* to elect/, (numbers, about) => are(about.length, 7)(numbers)],
      [/N of N agree/, are(countWith(leader, confirmations), 7)],
    ];
  },
  'two-generals': ({ settings, playerOf }, panel) => [
    [/sent or received message N/, are(settings.messages)],
    [/message N/, are(Math.max(...actorsIn(panel).map(({ id }) => playerOf(id)!.reported.lastSent ?? 0)))],
  ],
  traitors: ({ groups, playerOf }) => {
    const traitorCount = groups[0].filter(({ secret }) => secret.isTraitor).length;
    return [
      [/^groups? of N/, ([size], about) => about.every((id) => playerOf(id)!.group.length === size)],
      [/^N of ten were traitors/, are(traitorCount)],
      [/^N more$/, are(traitorCount - 1)],
    ];
  },
  'sleeping-holder': ({ messages, playerOf }, panel) => {
    const writes = messages.filter(({ type, arrivesAt }) => type === 'write' && arrivesAt !== null);
    const [sleeper, successor] = actorsIn(panel)
      .slice(1)
      .map(({ id }) => playerOf(id)!.reported.token);
    return [
      [/^lock #N$|with number N/, ([token], about) => playerOf(about.at(-1))!.reported.token === token],
      [
        /^write #N$/,
        ([token]) => [sleeper, successor].includes(token) && writes.some((write) => fieldOf(write, 'token') === token),
      ],
      [/^I have seen #N, so #N/, are(successor, sleeper)],
      [/N seconds of silence/, are(3)],
    ];
  },
  'all-or-nothing': ({ players: [coordinator, ...voters], playerOf }, panel) => [
    [/^All N voted yes/, are(voters.filter(({ reported }) => reported.votedYes).length)],
    [/N of N paid/, are(voters.filter(({ reported }) => reported.didCommit).length, voters.length)],
    [
      /blocked for N s/,
      ([seconds], [id]) =>
        seconds === Math.round((playerOf(id)!.reportedAt['didCommit']! - coordinator!.downAt!) / 1_000),
    ],
    [/^N more$/, () => sumOf(actorsIn(panel).map(countOf)) === voters.length + 1],
  ],
  'the-duel': ({ players, settings, messages, playerOf }, panel) => {
    const acceptorCount = players.length - 2 - settings.saboteurs;
    const majority = Math.floor(acceptorCount / 2) + 1;
    const colourIn = (text: string) => /pink|blue/.exec(text)![0];
    const enclosed = (about: readonly string[]) =>
      sumOf(
        actorsIn(panel)
          .slice(2)
          .filter(({ id }) => about.includes(id))
          .map(countOf),
      );
    const hasSent = (id: string | undefined, field: string, value: unknown) =>
      messages.some((message) => message.from === id && isDeepStrictEqual(fieldOf(message, field), value));
    const hasAccepted = (id: string | undefined, ballot: number, colour: string) =>
      hasSent(id, 'accepted', { ballot, colour });
    const hasRefused: Rule[1] = ([high, low], [id]) =>
      low! < high &&
      messages.some(
        (reply) =>
          reply.from === id &&
          reply.type === 'accept-answer' &&
          fieldOf(reply, 'promised') === high &&
          fieldOf(reply.cause!, 'ballot') === low,
      );
    const isMajority: Rule[1] = (numbers, about) =>
      are(majority, acceptorCount)(numbers) && enclosed(about) === majority;
    const ballots = [...new Set(messages.flatMap((message) => fieldOf(message, 'ballot') ?? []))];
    return [
      [/^(pink|blue) #N$/, ([ballot], [id], text) => hasAccepted(id, ballot, colourIn(text))],
      [/heard N of N$/, isMajority],
      [/asked N of N$/, (...claim) => isMajority(...claim) && (settings.asks !== 'all' || majority === acceptorCount)],
      [
        /^N of N: \w+ is chosen$/,
        (numbers, about, text) =>
          isMajority(numbers, about, text) &&
          ballots.some((ballot) => about.filter(playerOf).every((id) => hasAccepted(id, ballot, colourIn(text)))),
      ],
      [/^only N of N$/, (numbers, about) => are(enclosed(about), acceptorCount)(numbers) && numbers[0] < majority],
      [/asked #N, so #N|promised ‘#N or up’, so it refused #N/, hasRefused],
      [/^#N or up$/, ([ballot], [id]) => hasSent(id, 'promised', ballot)],
      [/N attempts failed/, are(sumOf(players.map(({ reported }) => reported.failedBallots ?? 0)))],
      [/^N more$/, () => sumOf(actorsIn(panel).map(countOf)) === acceptorCount + 2],
    ];
  },
  'slow-server': ({ players, settings, queues }, panel) => {
    const { replySeconds, refusedCount, servedCount, lateReplyCount, finalReplyCount } = players[0]!.reported;
    const meanS = tenths(sumOf(replySeconds) / replySeconds.length);
    const drawn = actorsIn(panel).at(-1)?.queue?.of ?? [];
    const places = drawn.map((id) => (id ? players[0]!.group.indexOf(id) : 0));
    const alike = queues.filter(({ callers }) => isDeepStrictEqual(callers, places));
    return [
      [
        /^N calls?: N s of work$/,
        (numbers) => alike.some(({ length, workMs }) => are(length, tenths(workMs / 1_000))(numbers)),
      ],
      [
        /about N s of work.*behind N more/,
        (numbers, [id]) => are(0.2, drawn.length - 1)(numbers) && drawn.at(-1) === id,
      ],
      [/took N s/, are(meanS)],
      [/^your team, at N%: N s$/, are(100 * settings.load, meanS)],
      [/^N%: N s$/, ([busy, seconds]) => seconds === tenths(20 / (100 - busy))],
      [/N% of all calls were refused/, are(Math.round((100 * refusedCount) / (refusedCount + servedCount)))],
      [/N% of replies were late/, are(Math.round((100 * lateReplyCount) / finalReplyCount))],
      [/room for N calls/, ([room]) => room === QUEUE_CAPACITY && queues.every(({ length }) => length <= room)],
      // These are the lab's set-up.
      [/about N s of work/, are(0.2)],
      [/about N a second/, are(5)],
      [/isn’t N% busy/, are(100)],
      [/^From second N to second N, you all called N times/, are(SPIKE.startS, SPIKE.endS, SPIKE.factor)],
      [/gave up after N seconds/, are(TIMEOUT_MS / 1_000)],
    ];
  },
};

const WORD_FIELDS = ['text', 'says', 'label', 'note', 'title', 'role', 'thinks'];

/** Arrows have a check of their own. */
function claimsIn(value: unknown, field = '', about: readonly string[] = []): Claim[] {
  if (typeof value !== 'object' || value === null || field === 'arrows') return [];
  if (WORD_FIELDS.includes(field)) {
    const words = value as Words;
    return [
      {
        words,
        about: [...about, ...words.flatMap((part) => (typeof part === 'string' || isQuote(part) ? [] : part.node))],
      },
    ];
  }
  const { id, around, groups } = value as { id?: string; around?: string[]; groups?: string[][] };
  return Object.entries(value).flatMap(([name, each]) =>
    claimsIn(each, name, id ? [id] : (around ?? groups?.flat() ?? about)),
  );
}

/** A number that no rule explains is a fault, too. */
function untracedNumbers(rules: readonly Rule[], claims: readonly Claim[]): string[] {
  return claims.flatMap(({ words, about }) => {
    const text = textOf(words, () => 'X').replace(/(?<=^groups? of )(three|four)/, (size) =>
      size === 'three' ? '3' : '4',
    );
    const number = /\d+(?:\.\d+)?/g;
    const [first, ...others] = text.match(number)?.map(Number) ?? [];
    const isRight = rules.find(([pattern]) => pattern.test(text.replace(number, 'N')))?.[1];
    return first === undefined || isRight?.([first, ...others], about, text) ? [] : `‘${text}’`;
  });
}

/** Only ‘Who knew what?’ colours a plain thing, to follow one note. */
const asCarried = (lab: AnyLab, drawn: Thing): Thing =>
  lab.name === 'who-knew-what' ? { ...drawn, tone: undefined } : drawn;

/** Every arrow must be a message of the trace, with what it carried and what became of it. */
function untracedArrows(lab: AnyLab, panel: Panel, { messages, settings }: Round): string[] {
  return arrowsIn(panel).flatMap((arrow) => {
    const { from, to, carries, fate } = arrow;
    const isTraced = messages.some(
      (message) =>
        (message.from === from || from === 'callers') &&
        message.to === to &&
        JSON.stringify(lab.pictures!.carriedBy(message, settings)) === JSON.stringify(asCarried(lab, carries)) &&
        (fate === 'flying' || (fate === 'lost') === (message.arrivesAt === null)),
    );
    // A late messenger is held back by its general, so the round ends before the trace has it.
    return isTraced || (fate === 'flying' && settings.isLate) ? [] : JSON.stringify(arrow);
  });
}

function untracedBars({ picture }: Panel, { queues }: Round): string[] {
  if (picture.kind !== 'chart') return [];
  const showsArrivals = textOf(picture.y.label, String).startsWith('new calls');
  const areAllOf = (worker: number) =>
    picture.series.every(({ as, points, tone }) => {
      // Plain bars are the part that the server can do.
      const limit = tone ? Infinity : 5;
      const isReported = ([second, height]: [number, number]) =>
        queues.some(
          (queue) =>
            queue.second === second &&
            Math.min(limit, showsArrivals ? queue.arrivals[worker] : queue.length) === height,
        );
      return as !== 'bars' || points.every(isReported);
    });
  return Array.from({ length: WORKERS }).some((_, worker) => areAllOf(worker)) ? [] : ['the bars'];
}

/** A tally has each group once, and in a bad row just if its loyal members didn't all do the same. */
function untracedTally({ picture }: Panel, { groups }: Round): string[] {
  if (picture.kind !== 'tally') return [];
  const drawn = picture.rows.flatMap((row) => row.groups.map((ids) => `${ids.join()} ${row.of.tone === 'bad'}`));
  const played = groups.map((group) => {
    const decisions = new Set(group.flatMap(({ secret, reported }) => (secret?.isTraitor ? [] : reported.attacks)));
    return `${group[0].group.join()} ${decisions.size > 1}`;
  });
  return isDeepStrictEqual(drawn.sort(), played.sort()) ? [] : ['the tally'];
}

/** Each node's first teller is the one whose news arrived first, and the others are all the rest. */
function untracedSpread({ picture }: Panel, { messages }: Round): string[] {
  if (picture.kind !== 'spread') return [];
  const news = arrived(messages, 'news').sort((a, b) => a.arrivesAt! - b.arrivesAt!);
  return picture.reached.flatMap(({ actor, hops, toldBy, toldAgainBy }) => {
    const tellers = [...new Set(news.flatMap(({ from, to }) => (to === actor.id ? from : [])))];
    const first = hops === 0 ? undefined : tellers.shift();
    return first === toldBy && isDeepStrictEqual(toldAgainBy ?? tellers, tellers) ? [] : 'the tree';
  });
}

/** A row that names a note has the vector that this note carried, and a result is the maximum of the rows above. */
function untracedVectors({ picture }: Panel, { messages }: Round): string[] {
  if (picture.kind !== 'vectors') return [];
  const { writers, rows } = picture;
  return rows.flatMap(({ label, entries, isResult }) => {
    const [, writer, nth] = /^(.+)’s (first|second) note$/.exec(textOf(label, String)) ?? [];
    if (!writer && !isResult) return [];
    const note = arrived(messages, 'note')
      .filter(({ from }) => from === writer)
      .at(nth === 'first' ? 0 : -1);
    const expected = writers.map(({ id }, i) =>
      note ? (fieldOf(note, 'vector')[id] ?? 0) : Math.max(...rows.slice(0, -1).map((row) => row.entries[i]!.count!)),
    );
    return are(...expected)(entries.map(({ count }) => count!)) ? [] : 'a vector';
  });
}

/** The parts that don't follow from the trace. The sentence counts, too, unless it states the idea or imagines. */
export function untracedParts(lab: AnyLab, { says, panels, idea }: Slide, seen: Seen<AnyLabTypes>): string[] {
  const round = roundOf(seen);
  const solid = panels.filter(({ isImagined }) => !isImagined);
  // `headlines.test.ts` checks the summary.
  const isChecked = !idea && solid.length === panels.length && says[0] !== lab.result(seen.groups, seen.settings);
  return solid.flatMap((panel) => [
    ...untracedNumbers(RULES[lab.name]!(round, panel), claimsIn([panel, isChecked && { says }])),
    ...untracedArrows(lab, panel, round),
    ...untracedBars(panel, round),
    ...untracedTally(panel, round),
    ...untracedSpread(panel, round),
    ...untracedVectors(panel, round),
  ]);
}
