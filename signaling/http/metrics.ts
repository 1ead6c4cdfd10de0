import { collectDefaultMetrics, Counter, Gauge, Registry } from 'prom-client';
import { REFUSALS, type RefusalCode } from '#src/node/wire/refusals.ts';
import type { Relay } from '../relay/relay.ts';
import type { Counters } from '../counters.ts';

/** Paths from outside never become labels in metrics. */
export type RouteName = 'health' | 'metrics' | 'create-room' | 'room' | 'page' | 'asset' | 'nowhere';

/** What this server holds at the moment. */
export interface Census {
  readonly rooms: number;
  /** Attempts of two tabs to connect, whose nonces are remembered. */
  readonly attempts: number;
  readonly sockets: number;
  /** Only those connected to this server. */
  readonly nodes: number;
  readonly observers: number;
}

export type Metrics = ReturnType<typeof makeMetrics>;

export function makeMetrics(counters: Counters, census: () => Census, relay: Relay | null) {
  const registry = new Registry();
  const registers = [registry];
  collectDefaultMetrics({ register: registry });

  const gauge = (name: string, help: string, read: () => number) =>
    new Gauge({
      name,
      help,
      registers,
      collect() {
        this.set(read());
      },
    });
  const counter = (name: string, help: string, read: () => number) =>
    new Counter({
      name,
      help,
      registers,
      collect() {
        this.reset();
        this.inc(read());
      },
    });
  const counterBy = (label: string, name: string, help: string, read: () => Readonly<Record<string, number>>) =>
    new Counter({
      name,
      help,
      labelNames: [label],
      registers,
      collect() {
        this.reset();
        for (const [value, count] of Object.entries(read())) this.inc({ [label]: value }, count);
      },
    });

  gauge('netsplit_rooms', 'Rooms with somebody in them', () => census().rooms);
  gauge('netsplit_sockets', 'Open sockets of tabs', () => census().sockets);
  gauge('netsplit_attempts', 'Connection attempts remembered', () => census().attempts);
  new Gauge({
    name: 'netsplit_members',
    help: 'Members of all rooms by role, without those away',
    labelNames: ['role'],
    registers,
    collect() {
      const { nodes, observers } = census();
      this.set({ role: 'node' }, nodes);
      this.set({ role: 'observer' }, observers);
    },
  });
  counter('netsplit_messages_total', 'Messages from tabs, good and bad', () => counters.messages);
  counter('netsplit_signals_relayed_total', 'Signals relayed', () => counters.signalsRelayed);
  counter('netsplit_network_changes_total', 'Changes to the faults in networks', () => counters.networkChanges);
  counter('netsplit_acts_total', 'Acts passed on to nodes', () => counters.actsPassedOn);
  counter('netsplit_abusers_cut_total', 'Sockets cut for flooding', () => counters.abusersCut);
  counter('netsplit_slow_readers_cut_total', 'Sockets cut because they did not read', () => counters.slowReadersCut);
  counter('netsplit_errors_total', 'Errors that ended one connection or one change', () => counters.errors);
  counterBy(
    'pool',
    'netsplit_gave_way_total',
    'What the largest holder of a full pool has lost',
    () => counters.gaveWay,
  );
  counterBy('code', 'netsplit_refusals_total', 'Refusals by code', () =>
    Object.fromEntries(
      (Object.keys(REFUSALS) as RefusalCode[]).map((code) => [code, counters.refusals.get(code) ?? 0]),
    ),
  );
  counterBy('outcome', 'netsplit_stun_packets_total', 'UDP packets at the STUN port by outcome', () => ({
    answered: counters.stunAnswered,
    ignored: counters.stunIgnored,
  }));
  if (relay !== null) {
    const { counts } = relay;
    gauge(
      'netsplit_relay_allocations',
      'Allocations at the relay: one or two for each end of a link',
      () => relay.allocations,
    );
    counter('netsplit_relay_packets_total', 'Packets that the relay has passed on', () => counts.packets);
    counter('netsplit_relay_bytes_total', 'Bytes that the relay has passed on', () => counts.bytes);
    counterBy(
      'cause',
      'netsplit_relay_dropped_total',
      'Packets that were sent too fast, or read too slowly',
      () => counts.dropped,
    );
    counterBy(
      'cause',
      'netsplit_relay_refused_total',
      'Requests for which a quota or credentials were missing',
      () => counts.refused,
    );
  }
  const requests = new Counter({
    name: 'netsplit_http_requests_total',
    help: 'HTTP requests by route and status',
    labelNames: ['route', 'status'],
    registers,
  });

  /** Collecting takes milliseconds, so requests that arrive together get the same text. */
  let collecting: Promise<string> | null = null;

  return {
    contentType: registry.contentType,
    countRequest: (route: RouteName, status: number) => requests.inc({ route, status }),
    text: () => (collecting ??= registry.metrics().finally(() => (collecting = null))),
  };
}
