import type { Prompter, RemoteAnswer } from '#src/lesson/lead/prompter.ts';
import type { RemoteRequest } from '#src/room/remote.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { RemoteLine, type RemoteReply } from './remote-line.ts';

/** How often the phone asks where the class is. It asks sooner while ‘Next’ pauses or waits, to see that end. */
const LOOK_EVERY_MS = { calm: 1_000, expecting: 400 } as const satisfies Record<string, Milliseconds>;

/** After any other refusal, asking again is pointless. */
const PASSING_REFUSALS: readonly RefusalCode[] = ['no-lead', 'too-fast', 'not-saved', 'closing', 'server-full'];

/** The remote keeps trying while it's `cut off` from the server or `refused`. It has given up once it's `out`. */
export type RemoteContact =
  | { readonly status: 'connecting' | 'connected' | 'cut off' }
  | { readonly status: 'refused' | 'out'; readonly refusal: Refusal };

/** Something that the teacher can hide: these words of a student or, with null, their name and all that they write. */
export interface Hideable {
  readonly by: NodeId;
  /** Null if that student has left. */
  readonly name: string | null;
  readonly words: string | null;
  readonly isHidden: boolean;
}

/** The teacher's phone as a remote control. It's no member of the room: it only asks the leading page, through the server. */
export class RemoteSession {
  contact = $state.raw<RemoteContact>({ status: 'connecting' });
  /** The leading page's latest answer. It stays while there's no contact, so the teacher can still read their notes. */
  prompter = $state.raw<Prompter | null>(null);
  /** Null until `listWords` has its answer. The entries then keep their places, so nothing moves under a finger. */
  hideables = $state.raw<readonly Hideable[] | null>(null);
  /** Why the latest request to list or hide words has failed. */
  hidingProblem = $state<string | null>(null);

  readonly #line: RemoteLine;
  #lookTimer: ReturnType<typeof setTimeout> | undefined;
  #lastAskNumber = 0;
  /** Replies to requests up to this one are out of date. */
  #heardNumber = 0;

  constructor(room: RoomCode, key: string) {
    this.#line = new RemoteLine(room, key);
  }

  start(): void {
    document.addEventListener('visibilitychange', this.#onVisibilityChange);
    this.#onVisibilityChange();
  }

  stop(): void {
    document.removeEventListener('visibilitychange', this.#onVisibilityChange);
    this.#hangUp();
  }

  /** Does nothing without contact, because the teacher can't see where the class is. */
  async press(button: 'next' | 'back'): Promise<void> {
    if (this.contact.status !== 'connected' || this.prompter === null) return;
    await this.#ask({ do: 'press', button, seen: this.prompter.controls.position });
  }

  async listWords(): Promise<void> {
    this.hideables = null;
    const { words } = (await this.#askAboutWords({ do: 'list words' })) ?? {};
    if (words === undefined) return;
    const nameOf = (by: NodeId) => words.students.find(({ id }) => id === by)?.name ?? null;
    this.hideables = [
      ...words.onProjector.map(({ by, text }) => ({ by, name: nameOf(by), words: text, isHidden: false })),
      ...words.students.map(({ id, name, isHidden }) => ({ by: id, name, words: null, isHidden })),
    ];
  }

  async hide({ by, words }: Pick<Hideable, 'by' | 'words'>): Promise<void> {
    await this.#askAboutWords({ do: 'hide', by, words });
    if (this.hidingProblem !== null) return;
    const isCovered = (each: Hideable) => each.by === by && (words === null || each.words === words);
    this.hideables = this.hideables?.map((each) => (isCovered(each) ? { ...each, isHidden: true } : each)) ?? null;
  }

  async #askAboutWords(request: RemoteRequest): Promise<RemoteAnswer | null> {
    this.hidingProblem = null;
    const reply = this.contact.status === 'connected' ? await this.#ask(request) : null;
    this.hidingProblem = reply?.ok ? reply.answer.problem : 'The projector’s page didn’t answer. Try again.';
    return reply?.ok ? reply.answer : null;
  }

  /** The server closes a socket that has been silent, and a locked phone may never learn of that. So it gets a new one. */
  readonly #onVisibilityChange = (): void => {
    this.#hangUp();
    this.contact = { status: 'connecting' };
    if (!document.hidden) void this.#look();
  };

  #hangUp(): void {
    clearTimeout(this.#lookTimer);
    this.#heardNumber = ++this.#lastAskNumber;
    this.#line.close();
  }

  async #look(): Promise<void> {
    const askNumber = this.#lastAskNumber;
    await this.#line.open();
    // Meanwhile the phone may have been locked, or a press may have asked already.
    if (askNumber === this.#lastAskNumber) await this.#ask({ do: 'look' });
  }

  async #ask(request: RemoteRequest): Promise<RemoteReply | null> {
    clearTimeout(this.#lookTimer);
    const askNumber = ++this.#lastAskNumber;
    const reply = await this.#line.ask(request);
    if (askNumber > this.#heardNumber) {
      this.#heardNumber = askNumber;
      this.contact = contactAfter(reply);
      if (reply?.ok) this.prompter = reply.answer.prompter;
      if (this.contact.status === 'out') this.stop();
    }
    if (askNumber === this.#lastAskNumber) {
      const controls = reply?.ok ? reply.answer.prompter.controls : null;
      const isExpecting = controls !== null && (controls.isPausing || controls.waitsFor !== null);
      this.#lookTimer = setTimeout(() => void this.#look(), LOOK_EVERY_MS[isExpecting ? 'expecting' : 'calm']);
    }
    return reply;
  }
}

function contactAfter(reply: RemoteReply | null): RemoteContact {
  if (reply === null) return { status: 'cut off' };
  if (reply.ok) return { status: 'connected' };
  return { status: PASSING_REFUSALS.includes(reply.refusal.code) ? 'refused' : 'out', refusal: reply.refusal };
}
