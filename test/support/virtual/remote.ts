import type { RemoteContact, RemoteSession } from '#client/session/remote/remote.svelte.ts';
import type { ButtonKind } from '#src/lesson/lead/press.ts';
import { Device, Page } from './browser.ts';
import { ServerLine } from './stand-ins/websocket.ts';
import type { VirtualClass } from './virtual-class.ts';

/** The teacher's phone in a virtual class. Unlike the other tabs, it never joins the room. */
export class Remote {
  readonly line = new ServerLine();
  /** Read it from anywhere, but change it by `act`. */
  session!: RemoteSession;
  readonly #room: VirtualClass;
  readonly #page: Page;

  private constructor(room: VirtualClass, path: string) {
    this.#room = room;
    this.#page = new Page(new Device(room.network, { isPhone: true }), 'remote', { path, line: this.line });
  }

  /** Opens the link that the teacher's page offers now, and waits for the first answer. */
  static async scan(room: VirtualClass): Promise<Remote> {
    const { pathname, hash } = new URL(
      await room.teacher.act(({ session }) => session.remoteUrl(session.snapshot.joinUrls[0]!)),
    );
    const remote = new Remote(room, pathname);
    const page = remote.#page;
    remote.session = await page.call(() =>
      page.run<typeof import('./pages/remote.ts')>('remote').startRemote(room.server.code, hash.slice(1)),
    );
    await remote.is('connected');
    return remote;
  }

  act<Answer>(act: (session: RemoteSession) => Answer | Promise<Answer>): Promise<Answer> {
    return this.#page.call(() => act(this.session));
  }

  is(status: RemoteContact['status']): Promise<RemoteContact> {
    const look = () => this.session.contact.status === status && this.session.contact;
    return this.#room.until(`a remote that is ${status}`, look);
  }

  /** Taps once, whatever the phone shows. */
  tap(button: 'next' | 'back'): Promise<void> {
    return this.act((session) => session.press(button));
  }

  /** Waits until ‘Next’ offers this kind of button and doesn't pause. */
  async offers(kind: ButtonKind): Promise<void> {
    await this.#room.until(`the remote to offer ${kind}`, () => {
      const { next, isPausing } = this.session.prompter!.controls;
      return next?.kind === kind && !isPausing;
    });
  }

  async next(kind: ButtonKind): Promise<void> {
    await this.offers(kind);
    await this.tap('next');
  }

  async setLocked(isLocked: boolean): Promise<void> {
    const { document } = this.#page;
    document.hidden = isLocked;
    await this.act(() => document.dispatch('visibilitychange'));
  }
}
