import * as v from 'valibot';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import type { WithTree } from '../../../lesson/lab-kit/services.ts';

const messages = messagesOf({});

const reports = {
  /** How often it has been notified of a change. */
  flashes: v.number(),
  /** Whether it has the lock now, and whether it has had its turn. */
  holds: v.boolean(),
  hasHad: v.boolean(),
  /** Whether it leads or makes coffee, which it does until it crashes. */
  serves: v.boolean(),
  /** How many baristas a customer knows of. */
  knows: v.number(),
  /** It has crashed and restarted. */
  cameBack: v.boolean(),
};

export type LabTypes = {
  settings: { about: 'one lock' | 'a leader' | 'baristas'; watches: 'the lock' | 'the one before' };
  persisted: { hasBegun: boolean };
  services: WithTree;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How long each node keeps the lock. */
const HOLD_MS = 600;

/**
 * In a lecture, the shared list answers slowly. A node keeps the lock for this many round trips, so that the others
 * have time to watch it again.
 */
const HOLD_ANSWERS = 4;
const MAX_HOLD_MS = 8_000;

/** How long nodes wait for each other at the start. Anyone who isn't here by then won't come. */
const GATHERED_MS = 6_000;

/** How many nodes make coffee. */
export const BARISTAS = 3;

/**
 * Recipes from the ZooKeeper paper (Hunt et al., 2010, section 2.4). Nodes send each other no messages:
 * they only share a list of names.
 */
export const queue: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,

  recovers: true,
  create: (host) => ({
    start() {
      // It has restarted, so its names are gone, and so is its place in the queue.
      if (host.persisted.hasBegun) return host.report({ cameBack: true, holds: false });
      host.persist({ hasBegun: true });
      const { about, watches } = host.settings;
      if (about === 'baristas') return serve(host);
      gather(host, () => {
        if (watches === 'the lock') return stampede(host);
        queueUp(host, notificationCounter(host));
      });
    },
  }),
};

/** A barrier: everyone adds a name to the list, and waits until it's complete. */
function gather({ tree, self, group, after }: LabHost<LabTypes>, begin: () => void): void {
  let hasBegun = false;
  const go = () => {
    if (!hasBegun) begin();
    hasBegun = true;
  };
  const look = (): void =>
    tree.look('', (names, version) => {
      if (names.length >= group.length) return go();
      tree.watch('', version, () => hasBegun || look());
    });
  tree.create(self, { numbered: false }, look);
  // Somebody may already have left, so don't wait for ever.
  after(GATHERED_MS, go);
}

const notificationCounter = (host: LabHost<LabTypes>) => {
  let flashes = 0;
  return () => host.report({ flashes: ++flashes });
};

function hold({ settings, tree, report, after, monotonic }: LabHost<LabTypes>, name: string): void {
  // A leader leads until it crashes.
  if (settings.about === 'a leader') return report({ holds: true, serves: true });
  report({ holds: true });
  const since = monotonic();
  tree.look(name, () => {
    const tookMs = monotonic() - since;
    const holdMs = Math.max(HOLD_MS, Math.min(MAX_HOLD_MS, HOLD_ANSWERS * tookMs));
    after(Math.max(0, holdMs - tookMs), () => {
      report({ holds: false, hasHad: true });
      tree.remove(name);
    });
  });
}

/** Everyone watches the same lock. When it's released, all of them are notified, and try to get it. */
function stampede(host: LabHost<LabTypes>): void {
  const { tree } = host;
  const onNotified = notificationCounter(host);
  const attempt = (): void =>
    tree.create('lock', { numbered: false }, (name) => {
      if (name !== null) return hold(host, name);
      tree.look('lock', (_names, version) => {
        if (version === 0) return attempt();
        tree.watch('lock', version, () => {
          onNotified();
          attempt();
        });
      });
    });
  attempt();
}

/** Each node only watches its predecessor in the queue. The lowest number has the lock. */
function queueUp(host: LabHost<LabTypes>, onNotified: () => void): void {
  const { tree } = host;
  const look = (name: string): void =>
    tree.look('', (names) => {
      const waiting = names.filter((each) => each.startsWith('n-'));
      // This node was silent for too long, and has lost its place.
      if (!waiting.includes(name)) return queueUp(host, onNotified);
      const before = waiting[waiting.indexOf(name) - 1];
      if (before === undefined) return hold(host, name);
      tree.look(before, (_names, version) => {
        if (version === 0) return look(name);
        tree.watch(before, version, () => {
          onNotified();
          look(name);
        });
      });
    });
  tree.create('n-', { numbered: true }, (name) => look(name!));
}

/** Baristas put their names on a list, and customers watch it. */
function serve(host: LabHost<LabTypes>): void {
  const { tree, group, self } = host;
  if (group.indexOf(self) < BARISTAS)
    return tree.create(self, { numbered: false }, () => host.report({ holds: true, serves: true }));
  const onNotified = notificationCounter(host);
  const look = (): void =>
    tree.look('', (names, version) => {
      host.report({ knows: names.length });
      tree.watch('', version, () => {
        onNotified();
        look();
      });
    });
  look();
}
