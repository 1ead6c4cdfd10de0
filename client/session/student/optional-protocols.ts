import type { RoomChoices } from '#src/room/choices.ts';
import type { NodeProtocols } from '#src/protocols/node-protocols.ts';
import type { addConsensus } from '#src/protocols/consensus.ts';
import type { Epidemic, epidemic } from '#src/protocols/epidemic/epidemic.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { ReconfigurableRaft } from '#src/protocols/raft/reconfigurable-raft.ts';
import type { CodeProblem } from '../../sandbox/protocol-code.ts';
import type { BoardTab, TabBoard } from './board/tab-board.ts';
import { FETCH_AGAIN_MS, retryDownload } from '../loading/fetch-again.ts';
import type { NodeLifecycle } from './node-lifecycle.ts';
import type { LessonTab, TabLesson } from './tab-lesson.ts';

interface Tab extends LessonTab, Pick<BoardTab, 'choices' | 'lesson'> {
  readonly lifecycle: Pick<NodeLifecycle<NodeProtocols>, 'node' | 'protocols'>;
}

/** Protocols that a tab's node only loads when they're needed. */
export class OptionalProtocols {
  readonly board: LazyProtocol<TabBoard>;
  readonly elections: LazyProtocol<typeof addConsensus>;
  readonly epidemic: LazyProtocol<typeof epidemic>;
  readonly lesson: LazyProtocol<TabLesson>;
  #tab: Tab;
  /** The student's Raft that this incarnation runs on. */
  #raft: { readonly node: Node; readonly code: string | null; end: () => void } | null = null;
  #epidemic: { readonly node: Node; readonly protocol: Epidemic } | null = null;

  constructor(tab: Tab) {
    this.#tab = tab;
    const changed = () => tab.changed();
    this.board = new LazyProtocol(
      tab,
      async () => {
        // A board signs its edits.
        await tab.roomConnection.whenAdmitted;
        return new (await import('./board/tab-board.ts')).TabBoard(tab);
      },
      (board, node, protocols) => board.addTo(node, protocols),
    );
    this.elections = new LazyProtocol(
      tab,
      async () => {
        const { identityHolder } = tab.roomConnection;
        const [consensus] = await Promise.all([import('#src/protocols/consensus.ts'), identityHolder.loadMacs()]);
        return consensus.addConsensus;
      },
      (parts, node, protocols) => {
        const { elections, fencing } = (protocols.consensus = parts(node, protocols));
        elections.mayStop = tab.device.mayBeSuspended;
        // The elections were loaded after the room's choices had arrived, so they have to catch up.
        tab.lifecycle.node?.dispatch(() => elections.use(tab.choices));
        for (const part of [elections, fencing]) part.onChange(changed);
        this.#useRaft(tab.choices.raft, elections, node);
      },
    );
    this.epidemic = new LazyProtocol(
      tab,
      async () => (await import('#src/protocols/epidemic/epidemic.ts')).epidemic,
      (definition, node) =>
        node.extend(() => {
          const protocol = node.add(definition);
          protocol.use(tab.choices);
          protocol.onChange = () => tab.changed('now');
          this.#epidemic = { node, protocol };
        }),
    );
    this.lesson = new LazyProtocol(
      tab,
      async () => {
        const { TabLesson } = await import('./tab-lesson.ts');
        const lesson = new TabLesson(tab);
        lesson.take(tab.choices.lesson);
        return lesson;
      },
      (lesson) => lesson.begun(),
    );
  }

  get currentEpidemic(): Epidemic | null {
    return this.#epidemic?.node === this.#tab.node ? (this.#epidemic?.protocol ?? null) : null;
  }

  /** A new incarnation starts with everything that has been loaded. */
  addTo(node: Node, protocols: NodeProtocols): void {
    const { board, elections, epidemic, lesson } = this;
    for (const part of [board, elections, epidemic, lesson]) part.addTo(node, protocols);
  }

  loadMissing(protocol: string): void {
    if (protocol === 'board') this.board.loadInBackground();
    if (protocol === 'epidemic') this.epidemic.loadInBackground();
    if (protocol === 'election') this.elections.loadInBackground();
  }

  /** Loads the protocols that the room's choices need, and applies the choices to those that are running. */
  loadChosen(choices: RoomChoices): void {
    const { election, lesson, raft, watching } = choices;
    if (watching === 'gossip') this.epidemic.loadInBackground();
    const epidemic = this.currentEpidemic;
    if (epidemic) this.#tab.node?.dispatch(() => epidemic.use(choices));
    if (watching === 'board') {
      this.board.loadInBackground();
      // The class waits for each step of its scene.
      this.#tab.changed('now');
    }
    // The board comes before the lesson, whose round may need the new edition.
    this.board.parts?.follow();
    if (lesson?.lab) this.lesson.loadInBackground();
    this.lesson.parts?.take(lesson);
    // A lab that has been closed takes its engines along.
    this.board.parts?.follow();
    if (election !== null || raft !== null) this.elections.loadInBackground();
    const { node, protocols } = this.#tab.lifecycle;
    if (node && protocols?.consensus) this.#useRaft(raft, protocols.consensus.elections, node);
  }

  /** The teacher may let the class's store run on a student's Raft. */
  #useRaft(chosen: RoomChoices['raft'], elections: ReconfigurableRaft, node: Node): void {
    if (this.#raft?.node === node && this.#raft.code === (chosen?.code ?? null)) return;
    this.#raft?.end();
    const current = { node, code: chosen?.code ?? null, end: () => {} };
    const isFirst = this.#raft?.node !== node;
    this.#raft = current;
    if (chosen === null) {
      if (isFirst) return;
      const others = this.#tab.roomConnection.mesh.members().filter(({ role }) => role === 'node');
      node.dispatch(() => {
        elections.play();
        // Like a hostile node, a wrong Raft may have left the members unable to elect anybody.
        elections.afterRemoval(others.map(({ id }) => id));
      });
      return;
    }
    const within = (act: () => void) => void (this.#raft === current && node.dispatch(act));
    const onFailed = ({ message, line }: CodeProblem) =>
      elections.giveUp(line === null ? message : `Line ${line}: ${message}`);
    const loading = Promise.all([import('../../sandbox/own-raft.ts'), this.#tab.device.loadSandbox()]);
    void loading.then(([{ ownRaft }, newSandbox]) => {
      if (this.#raft !== current) return;
      const { raft, end } = ownRaft({ code: chosen.code, sandbox: newSandbox(), within, onFailed });
      current.end = end;
      node.dispatch(() => elections.play(raft));
    });
  }
}

/** A protocol whose code (`parts`) is loaded on first use. Later incarnations start with it. */
class LazyProtocol<Parts> {
  parts: Parts | null = null;
  readonly load: () => Promise<Parts>;
  /** Adds the protocol to a node, which may already be running. */
  readonly add: (parts: Parts, node: Node, protocols: NodeProtocols) => void;
  readonly #tab: Tab;
  #fetching: Promise<Parts> | null = null;
  #isRetrying = false;

  constructor(tab: Tab, load: LazyProtocol<Parts>['load'], add: LazyProtocol<Parts>['add']) {
    this.#tab = tab;
    this.load = load;
    this.add = add;
  }

  /** Rejects if the server doesn't reply. The next call retries. */
  fetch(): Promise<Parts> {
    return (this.#fetching ??= this.#fetch());
  }

  /** Retries until it's loaded. */
  loadInBackground(): void {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    void retryDownload(this.#tab.roomConnection.timers, FETCH_AGAIN_MS, () => this.fetch());
  }

  addTo(node: Node, protocols: NodeProtocols): void {
    if (this.parts) this.add(this.parts, node, protocols);
  }

  async #fetch(): Promise<Parts> {
    try {
      this.parts = await this.load();
      const { node, protocols } = this.#tab.lifecycle;
      if (node && protocols) this.addTo(node, protocols);
      return this.parts;
    } catch (error) {
      this.#fetching = null;
      throw error;
    } finally {
      this.#tab.changed();
    }
  }
}
