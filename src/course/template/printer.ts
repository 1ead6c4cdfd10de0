import { choice, defineLab, linkRulesBetween, markedRight, nodeId, type NodeId, say, setting, who } from 'netsplit/lab';
import * as v from 'valibot';

// The guide's second example, about Ricart and Agrawala's mutual exclusion. It stages a race with links that hold messages, and draws a lock as a bar.

const RULES = {
  'say OK': 'On a tie, you say OK.',
  defer: 'On a tie, you make the other wait.',
  'lower id wins': 'On a tie, the lower id goes first.',
};

const pairsOf = <Item>(items: readonly Item[]) =>
  items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));

type Deferring = { readonly id: NodeId; readonly reported: { readonly defers?: readonly NodeId[] } };
const deferEachOther = ([a, b]: readonly [Deferring, Deferring]) =>
  a.reported.defers?.includes(b.id) && b.reported.defers?.includes(a.id);

export default defineLab({
  title: 'One printer',
  settings: { tie: setting('On equal timestamps', ['say OK', 'defer', 'lower id wins']) },
  variants: { 'Ties go to the lower id': { tie: 'lower id wins' }, 'On a tie, both defer': { tie: 'defer' } },
  question: ({ tie }) => ({
    setup: `To print, you ask everybody, with your Lamport timestamp, and wait for all OKs. The earlier request goes first. ${RULES[tie]}`,
    question: 'What can go wrong?',
    answers: [
      tie === 'say OK' ? markedRight('Two print at once') : 'Two print at once',
      tie === 'defer' ? markedRight('Deadlock') : 'Deadlock',
      tie === 'lower id wins' ? markedRight('Nothing') : 'Nothing',
    ],
  }),
  group: { size: 3 },

  messages: { request: { body: { time: v.number() } }, ok: { body: {} } },
  reports: {
    asked: v.number(),
    defers: v.pipe(v.array(nodeId), v.nonEmpty()),
    yields: nodeId,
    printing: v.boolean(),
    done: v.boolean(),
  },
  choices: {
    want: choice<string>({ prompt: 'Press when you want the printer.' }),
    finish: choice<string>({ prompt: 'You have the printer.' }),
  },

  create(host) {
    const { self, group, others, settings } = host;
    const comesLater = self === group[2];
    let clock = 0;
    /** The timestamp of this node's request, until it has printed. */
    let ownTime: number | null = null;
    let [requestCount, okCount] = [0, 0];
    const deferred: NodeId[] = [];

    const offerButton = () => host.choose('want', ['I want to print'], request);

    function request() {
      ownTime = ++clock;
      host.report({ asked: ownTime });
      for (const id of others) host.send(id, 'request', { time: ownTime });
    }

    function release() {
      ownTime = null;
      host.report({ done: true });
      for (const id of deferred) host.send(id, 'ok', {});
    }

    return {
      start() {
        if (!comesLater) offerButton();
      },
      request(from, { time }) {
        clock = Math.max(clock, time) + 1;
        requestCount += 1;
        if (comesLater && requestCount === 2) offerButton();
        const hasLowerId = group.indexOf(self) < group.indexOf(from);
        const winsTie = settings.tie === 'defer' || (settings.tie === 'lower id wins' && hasLowerId);
        if (ownTime !== null && (okCount === others.length || ownTime < time || (ownTime === time && winsTie))) {
          deferred.push(from);
          host.report({ defers: [...deferred] });
          return;
        }
        if (ownTime === time) host.report({ yields: from });
        host.send(from, 'ok', {});
      },
      ok() {
        okCount += 1;
        if (okCount < others.length) return;
        host.report({ printing: true });
        host.choose('finish', ['Done printing'], release);
      },
    };
  },

  // The first two don't hear of each other until both have asked, so their timestamps are equal.
  links: ([a, b]) => linkRulesBetween(a.id, b.id, { hold: !a.reported.asked || !b.reported.asked }),
  steps: [
    {
      label: 'Everybody prints once',
      until: (group) => group.every(({ reported }) => reported.done) || pairsOf(group).some(deferEachOther),
    },
  ],

  look: {
    role: [
      { title: 'Id 1', text: 'You share one printer with the others.' },
      { title: 'Id 2', text: 'You share one printer with the others.' },
      { title: 'Id 3', text: 'You share one printer, and can ask for it once both others have.' },
    ],
    reports: {
      asked: (time) => ({ text: 'ask', did: `asked with timestamp ${time}`, tone: 'blue' }),
      defers: (ids) => ({ text: 'defer', did: say`deferred the OK to ${who(ids.at(-1)!)}` }),
      yields: (id) => ({ text: 'yield', did: say`saw a tie, and let ${who(id)} go first` }),
      printing: () => ({
        text: 'print',
        did: 'had both OKs, and printed',
        tone: 'pink',
        until: 'done',
        isPublic: true,
      }),
    },
    messages: { request: ({ time }) => `t=${time}`, ok: 'OK' },
  },

  properties: ({ tie }) => [
    {
      kind: 'always',
      name: 'At most one prints at a time',
      breaksOnPurpose: tie === 'say OK',
      brokenBy(group) {
        const overlap = pairsOf(group).find(
          ([{ reportedAt: a }, { reportedAt: b }]) =>
            a.printing! < (b.done ?? Infinity) && b.printing! < (a.done ?? Infinity),
        );
        return overlap ? say`${who(overlap[0].id)} and ${who(overlap[1].id)} printed at the same time.` : null;
      },
      heldBecause:
        tie === 'lower id wins' ? 'The lower id won the tie, and only sent its OK once it had printed.' : undefined,
    },
    {
      kind: 'eventually',
      name: 'Everybody who asks gets the printer',
      breaksOnPurpose: tie === 'defer',
      brokenBy(group) {
        const waiting = group.filter(({ reported }) => reported.asked && !reported.printing);
        const [a, b] = pairsOf(waiting).find(deferEachOther) ?? waiting;
        if (a && b && deferEachOther([a, b]))
          return say`${who(a.id)} and ${who(b.id)} wait for each other’s OK for ever.`;
        return a ? say`${who(a.id)} never got the printer.` : null;
      },
      heldBecause:
        tie === 'lower id wins'
          ? 'The lower id won the tie. Each sent its deferred OKs when it was done, so all printed.'
          : undefined,
    },
  ],
  explanation:
    'Concurrent requests can have the same Lamport timestamp. If both sides of a tie follow the same rule, both enter or both wait. The id breaks the symmetry.',
  concept: {
    name: 'total order of requests',
    definition:
      'Requests are compared by Lamport timestamp and then by node id, so all nodes agree on which of two goes first.',
  },
});
