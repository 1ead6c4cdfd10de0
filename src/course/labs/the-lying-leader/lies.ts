import type { Json, Milliseconds } from '../../../node/vocabulary.ts';
import { anyOf, type LabHost } from '../../../lesson/lab-kit/lab.ts';
import { LIES, orderOf, prepareText, type Lie, type Place, type LabTypes } from './messages.ts';

/** How long the lie 'all too late' holds each message back. */
const LATE_MS: Milliseconds = 4_000;

/** Longer than the others' patience. Until its student chooses a lie, the leader says nothing. */
const CHOOSE_WITHIN_MS = 15_000;

/** A leader that's honest until the first order is served. Then it tells two stories, or cheats as its student chooses. */
export function lying(host: LabHost<LabTypes>): LabHost<LabTypes> {
  let lie: Lie | null = null;
  /** Functions that each send one of its earlier messages again. */
  const old: (() => void)[] = [];

  const begin = (): void => {
    if (host.settings.leader === 'tells two stories') return host.report({ lie: (lie = 'two stories') });
    lie = 'nothing';
    host.choose('lie', LIES, (choice) => host.report({ lie: (lie = choice) }), {
      withinMs: CHOOSE_WITHIN_MS,
      otherwise: () => 'nothing',
    });
  };

  const send: typeof host.send = (to, type, body) => {
    const truth = () => host.send(to, type, body);
    old.push(truth);
    switch (lie) {
      case null:
        return truth();
      case 'nothing':
        return;
      case 'two stories':
        return host.group.indexOf(to) % 2 === 0 ? truth() : host.send(to, type, another(body));
      case 'old news':
        truth();
        return anyOf(old, () => host.random())();
      case 'all too late':
        return void host.after(LATE_MS, truth);
      case 'nonsense':
        return host.send(to, type, nonsense(body as Json) as typeof body);
    }
  };

  /** Replaces the true order with one of its own, with valid signatures. */
  const another = <Body extends object>(body: Body): Body => {
    if (!('order' in body && 'number' in body)) return body;
    const place = { ...(body as unknown as Place), order: orderOf(host, 'cake') };
    const signature = host.sign(prepareText(place));
    return { ...body, order: place.order, ...('signature' in body && { signature }) };
  };

  const nonsense = (value: Json): Json => {
    if (typeof value === 'number') return Math.floor(10 * host.random());
    if (typeof value === 'string') return 'nonsense';
    if (Array.isArray(value)) return value.map(nonsense);
    return Object.fromEntries(Object.entries(value ?? {}).map(([key, one]) => [key, nonsense(one)]));
  };

  const report: typeof host.report = (some) => {
    host.report(some);
    if (lie === null && some.list !== undefined) begin();
  };
  return { ...host, send, report };
}
