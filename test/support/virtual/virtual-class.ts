import { SECOND_WINDOW_QUERY } from '#client/pages/teacher/presenting/presenter.svelte.ts';
import type { ClassSnapshot } from '#client/session/observer/class-view.svelte.ts';
import type { JoinPhase } from '#client/session/connection/room-connection.ts';
import type { NetsplitConsole } from '#client/session/student/console/console.ts';
import type { StudentActivityView } from '#client/session/student/snapshot/activity-view.ts';
import type { StudentSnapshot } from '#client/session/student/snapshot/student-snapshot.ts';
import type { TeacherConsole } from '#client/session/teacher/console-teacher.ts';
import { CONFIRMATION_MS } from '#src/lesson/lead/next-and-back.ts';
import { type Controls, type LessonButton, type ButtonKind, buttonOfKind, type Press } from '#src/lesson/lead/press.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { TeacherSnapshot } from '#client/session/teacher/teacher-snapshot.ts';
import type { ServerRoomRecord } from '#signaling/rooms/stored-room.ts';
import type { RoomState } from '#src/room/room-state.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import { recordedTextsOf } from '#src/protocols/board/recorded.ts';
import { packStill } from '../../gallery/still.ts';
import { Device, Network, Page } from './browser.ts';
import { WebStorage } from './globals.ts';
import type { StudentPage } from './pages/student.ts';
import type { TeacherPage } from './pages/teacher.svelte.ts';
import { ServerLine } from './stand-ins/websocket.ts';
import { World } from './world.ts';

/** A whole class in one process, in virtual time: the server, the teacher's windows and the students' phones. */

const PAGE_LOAD_MS = [100, 600] as const;

/** A phone runs a hidden page for a moment longer. */
const FREEZES_AFTER_MS: Milliseconds = 50;

/** A press has reached the leading page by then, and the server, and has been drawn. */
const REACTION_MS: Milliseconds = 150;

const DATA_FOLDER = '/data';

export class VirtualClass {
  readonly world: World;
  readonly network: Network;
  readonly server: Server;
  /** The teacher's windows. They're on one laptop, unless a test says otherwise. */
  readonly windows: TeacherWindow[] = [];
  readonly students: Student[] = [];
  readonly #laptop: Device;

  private constructor(seed: string) {
    this.world = new World(seed);
    this.network = new Network(this.world);
    this.server = new Server(this.network);
    this.#laptop = new Device(this.network);
  }

  /** Starts a server, and the teacher's page on the projector. The same seed and the same actions give the same run. */
  static async open(seed: string): Promise<VirtualClass> {
    const room = new VirtualClass(seed);
    await room.server.start();
    await room.openWindow().isInside();
    return room;
  }

  /** The window on the projector. */
  get teacher(): TeacherWindow {
    return this.windows[0]!;
  }

  /** The first window is the projector's, and later ones are second windows, unless they open the Teach link itself. */
  openWindow({ isTeachLink = this.windows.length === 0, isOnOtherComputer = false } = {}): TeacherWindow {
    const device = isOnOtherComputer ? new Device(this.network) : this.#laptop;
    const window = new TeacherWindow(this, device, this.windows.length, isTeachLink);
    this.windows.push(window);
    window.open();
    return window;
  }

  /** The lid closes: the laptop's pages and their workers stand still, and nobody is told. */
  closeLaptop(): void {
    for (const page of this.#laptopPages()) page.freeze();
  }

  /** After a long sleep, the server has long given up on the laptop's sockets. */
  openLaptop({ areSocketsDead = true } = {}): void {
    for (const page of this.#laptopPages()) {
      page.thaw();
      if (!areSocketsDead) continue;
      page.line.cut();
      page.line.mend();
    }
  }

  #laptopPages(): Page[] {
    const pages = this.windows
      .filter(({ device, page }) => device === this.#laptop && page.isAlive)
      .map(({ page }) => page);
    return pages.flatMap((page) => [page, ...page.workers]);
  }

  /** A student scans the code. It doesn't wait for the page. */
  scan(options: StudentOptions = {}): Student {
    const student = new Student(this, this.students.length, options);
    this.students.push(student);
    student.open();
    return student;
  }

  /** Students scan the code at once. Resolves when the projector shows them as joined. */
  async join<const Count extends number>(count: Count, options: StudentOptions = {}): Promise<Students<Count>> {
    const students = Array.from({ length: count }, () => this.scan(options));
    await this.until(`${count} students`, () =>
      students.every((student) => student.isLoaded && this.teacher.stateOf(student) === 'joined'),
    );
    return students as Students<Count>;
  }

  /** Resolves once the projector has noticed. */
  async killServer(): Promise<void> {
    this.server.kill();
    await this.until('a projector without its server', () => this.teacher.shows.server === 'gone');
  }

  /** Waits until every two students have an open link. */
  async isFullMesh(): Promise<void> {
    const { students } = this;
    await this.until('a full mesh', () =>
      students.every((one) => students.every((other) => other === one || one.openLinks.includes(other.id))),
    );
  }

  pass(ms: Milliseconds): Promise<void> {
    return this.world.pass(ms);
  }

  until<Found>(what: string, look: () => Found | false | null | undefined, withinMs?: Milliseconds): Promise<Found> {
    return this.world.until(what, look, withinMs);
  }
}

type Students<Count extends number, Found extends Student[] = []> = number extends Count
  ? Student[]
  : Found['length'] extends Count
    ? Found
    : Students<Count, [...Found, Student]>;

export class Server {
  code!: RoomCode;
  key!: string;
  readonly #machine: Device;
  #process: Page | null = null;
  #starts = 0;
  #stored: { readonly text: string; readonly roomState: RoomState } | undefined;

  constructor(network: Network) {
    this.#machine = new Device(network);
  }

  get isUp(): boolean {
    return this.#machine.network.server !== null;
  }

  /** The room's state on its disk. It's the same object for as long as the file stays the same. */
  get roomState(): RoomState {
    const text = this.#machine.files.get(`${DATA_FOLDER}/rooms/${this.code}.json`)!;
    if (text !== this.#stored?.text)
      this.#stored = { text, roomState: (JSON.parse(text) as ServerRoomRecord).roomState };
    return this.#stored.roomState;
  }

  async start(): Promise<void> {
    const process = new Page(this.#machine, `server ${++this.#starts}`);
    this.#process = process;
    const { tabs, code, key } = await process.call(() =>
      process.run<typeof import('./pages/server.ts')>('server').startServer(DATA_FOLDER),
    );
    Object.assign(this, { code, key });
    this.#machine.network.server = { process, tabs };
  }

  kill(): void {
    this.#machine.network.server = null;
    this.#process?.end('killed');
  }
}

/** A browser's tab. It lasts through reloads, each of which makes a new page. */
abstract class Tab<Content> {
  readonly room: VirtualClass;
  /** Such as 'student 3'. */
  readonly title: string;
  readonly device: Device;
  readonly line = new ServerLine();
  readonly sessionStorage = new WebStorage();
  page!: Page;
  readonly #path: string;
  #content: Content | null = null;
  #loads = 0;

  constructor(room: VirtualClass, device: Device, title: string, path: string) {
    this.room = room;
    this.device = device;
    this.title = title;
    this.#path = path;
  }

  protected abstract load(page: Page): Content;

  /** What its page has drawn last. */
  abstract get shows(): { readonly phase: JoinPhase };

  /** The same for the gallery, which draws it with the real components. */
  abstract still(): string;

  get isLoaded(): boolean {
    return this.#content !== null && this.page.isAlive;
  }

  /** What runs in its present page. Read it from anywhere, but change it by `act`. */
  get content(): Content {
    if (this.#content === null) throw new Error(`${this.title} is still loading`);
    return this.#content;
  }

  /** Does something in its page, and lets time pass until that has answered. */
  act<Answer>(act: (content: Content) => Answer | Promise<Answer>): Promise<Answer> {
    return this.page.call(() => act(this.content));
  }

  async isInside(): Promise<void> {
    await this.room.until(`${this.title} in its room`, () => this.isLoaded && this.shows.phase.status === 'inside');
  }

  /** Waits until its page says why it can't get in, or can't stay. */
  async isRefused(code: RefusalCode): Promise<void> {
    const look = () => this.isLoaded && 'code' in this.shows.phase && this.shows.phase.code === code;
    await this.room.until(`‘${code}’ at ${this.title}`, look);
  }

  open(): void {
    const reload = () => void this.reload();
    const options = { path: this.#path, sessionStorage: this.sessionStorage, line: this.line, reload };
    const page = new Page(this.device, `${this.title}, load ${++this.#loads}`, options);
    this.page = page;
    this.#content = null;
    page.after(page.between(...PAGE_LOAD_MS), () => (this.#content = this.load(page)));
  }

  async close(): Promise<void> {
    const { page } = this;
    page.thaw();
    page.after(0, () => page.window.dispatch('pagehide'));
    await this.room.pass(0);
    page.end('closed');
  }

  /** The battery is flat: nobody is told. */
  kill(): void {
    this.page.end('killed');
  }

  /** Resolves once the new page runs. It may not have joined yet. */
  async reload(): Promise<void> {
    await this.close();
    this.open();
    const { page } = this;
    await this.room.until(`the page of ${this.title}`, () => this.isLoaded || !page.isAlive);
  }
}

export interface StudentOptions {
  /** The student answers, chooses and writes without being told. */
  readonly playsAlong?: boolean;
  readonly hasLaptop?: boolean;
  /** Code takes no time here, so a phone draws ten times a second. In a hall, a run is far quicker if it does so less. */
  readonly frameMs?: Milliseconds;
}

export class Student extends Tab<StudentPage> {
  /** Called for each of its pages, as soon as that runs. */
  onLoad: (content: StudentPage) => void = () => {};
  readonly #seat: number;
  readonly #playsAlong: boolean;

  constructor(room: VirtualClass, seat: number, { playsAlong = true, hasLaptop = false, frameMs }: StudentOptions) {
    const device = new Device(room.network, { isPhone: !hasLaptop, frameMs });
    super(room, device, `student ${seat + 1}`, `/r/${room.server.code}`);
    this.#seat = seat;
    this.#playsAlong = playsAlong;
  }

  protected load(page: Page): StudentPage {
    const content = new (page.run<typeof import('./pages/student.ts')>('student').StudentPage)(this.room.server.code);
    if (this.#playsAlong) content.playAlong(this.#seat, this.room.world.seed);
    this.onLoad(content);
    return content;
  }

  get shows(): StudentSnapshot {
    return this.content.session.snapshot;
  }

  still(): string {
    return packStill({ of: 'student', snapshot: this.shows });
  }

  get id(): NodeId {
    return this.content.id;
  }

  get name(): string {
    return this.content.node.roomConnection.self.name;
  }

  get openLinks(): NodeId[] {
    return this.content.node.peers().flatMap(({ id, link }) => (link === 'open' ? id : []));
  }

  /** Waits until the open lab shows this phase. */
  reaches(phase: StudentActivityView['phase']): Promise<StudentActivityView> {
    const look = () => this.shows.activity?.phase === phase && this.shows.activity;
    return this.room.until(`the phase ‘${phase}’ at ${this.title}`, look);
  }

  get isHidden(): boolean {
    return this.page.document.hidden;
  }

  /** The screen locks, or the student goes to another tab. Only a phone then freezes the page. */
  sleep(): void {
    const { page } = this;
    this.#setHidden(true);
    if (this.device.isPhone) page.after(FREEZES_AFTER_MS, () => page.document.hidden && page.freeze());
  }

  wake(): void {
    this.page.thaw();
    this.#setHidden(false);
  }

  #setHidden(isHidden: boolean): void {
    const { document } = this.page;
    if (document.hidden === isHidden) return;
    document.hidden = isHidden;
    this.page.after(0, () => document.dispatch('visibilitychange'));
  }
}

export class TeacherWindow extends Tab<TeacherPage> {
  constructor(room: VirtualClass, laptop: Device, index: number, isTeachLink: boolean) {
    const path = `/r/${room.server.code}/teach${isTeachLink ? '' : SECOND_WINDOW_QUERY}`;
    super(room, laptop, `window ${index + 1}`, path);
  }

  protected load(page: Page): TeacherPage {
    const { code, key } = this.room.server;
    return new (page.run<typeof import('./pages/teacher.svelte.ts')>('teacher.svelte').TeacherPage)(code, key);
  }

  get shows(): TeacherSnapshot {
    return this.content.session.snapshot;
  }

  get id(): NodeId {
    return this.content.netsplit.self().id;
  }

  /** What its pictures of the class are drawn from. */
  get classSnapshot(): ClassSnapshot {
    return this.content.session.classSnapshot;
  }

  still({ hasTrace = true } = {}): string {
    const { classMoment, traceIndex } = this.classSnapshot;
    return packStill({
      of: 'teacher',
      snapshot: this.shows,
      classMoment,
      events: hasTrace ? traceIndex.between(-Infinity, Infinity) : [],
      boardTexts: this.content.boards.editions.flatMap(({ edition, log }) => recordedTextsOf(edition, log.content)),
    });
  }

  /** The consoles of its simulated students, by seat. Only read from them. */
  get simulatedConsoles(): readonly NetsplitConsole[] {
    return this.page.workers.flatMap(({ window }) => (Reflect.get(window, 'classmates') ?? []) as NetsplitConsole[]);
  }

  /** What its buttons offer. Null while no page is known to lead. */
  get controls(): Controls | null {
    return this.shows.controls;
  }

  get nextButton(): LessonButton | null {
    return this.controls?.next ?? null;
  }

  stateOf({ id }: Student) {
    return this.shows.nodes.find((node) => node.id === id)?.state;
  }

  /** Presses a key, whatever the page shows. */
  press(key: string): Promise<void> {
    return this.act((content) => content.pressKey(key));
  }

  /** Waits until ‘Next’ offers this kind of button, presses it by the clicker as a calm teacher would, and waits for it. */
  async next(kind?: ButtonKind): Promise<void> {
    await this.#make(await this.offers(kind), () => this.press('PageDown'));
  }

  async back(): Promise<void> {
    await this.#make(await this.#offersButton('back'), () => this.press('PageUp'));
  }

  /** Clicks one of the buttons beside ‘Next’. */
  async click(kind: ButtonKind): Promise<void> {
    await this.#make(await this.#offersButton(kind), () => this.choose(kind));
  }

  /** Clicks once, on a button or on an item of a list, whatever the page shows. */
  choose(button: Press['button']): Promise<void> {
    return this.act(({ pageState }) => pageState.press(button));
  }

  offers(kind?: ButtonKind): Promise<LessonButton> {
    return this.room.until(`‘Next’ to offer ${kind ?? 'something'}`, () => {
      const next = this.isLoaded ? this.nextButton : null;
      return (kind === undefined || next?.kind === kind) && this.#unlessPausing(next);
    });
  }

  #offersButton(kind: ButtonKind): Promise<LessonButton> {
    return this.room.until(`a button for ‘${kind}’`, () =>
      this.#unlessPausing(this.controls && buttonOfKind(this.controls, kind)),
    );
  }

  #unlessPausing(button: LessonButton | null): LessonButton | null {
    return button && (button.guard === 'none' || !this.controls!.isPausing) ? button : null;
  }

  /** Uses `netsplit.teacher`, and waits until the page shows what has come of it. */
  async order<Answer>(call: (teacher: TeacherConsole['teacher']) => Answer | Promise<Answer>): Promise<Answer> {
    const answer = await this.act(({ netsplit }) => call(netsplit.teacher));
    const { version } = this.content.netsplit.teacher.observe();
    await this.room.until('the next drawing', () => this.shows.roomState.version >= version);
    return answer;
  }

  /** Waits until the open lab shows this phase. */
  reaches(phase: TeacherActivityView['phase']): Promise<TeacherActivityView> {
    return this.room.until(`the phase ‘${phase}’`, () => this.shows.activity?.phase === phase && this.shows.activity);
  }

  /** Opens a lab, and presses ‘Next’ until its round runs. */
  async startLab(name: string, settings?: TeacherActivityView['settings']): Promise<void> {
    await this.order((teacher) => teacher.open(name, settings));
    await this.startRound();
  }

  /** Goes from the open question through the lab's briefing, if it has one. */
  async startRound(): Promise<void> {
    await this.next('answers');
    while ((await this.offers()).kind === 'brief') await this.next('brief');
    await this.next('play');
  }

  /** Leads a team lab's round to its result, and waits for no student's move. */
  async playWithoutWaiting(): Promise<TeacherActivityView> {
    const isOver = () => this.shows.activity?.phase === 'result';
    for (;;) {
      await this.room.until('an open move, or the result', () => isOver() || this.nextButton?.kind === 'stop waiting');
      if (isOver()) return this.reaches('result');
      await this.next('stop waiting');
    }
  }

  /** Gives the class this long for each remaining step of a class lab, and heals its wall. */
  async playClassSteps(stepMs: Milliseconds): Promise<TeacherActivityView> {
    while ((await this.offers()).kind === 'class step') {
      await this.room.pass(stepMs);
      await this.next('class step');
    }
    return this.reaches('result');
  }

  /** Goes to the last step of a result. */
  async skipResult(): Promise<void> {
    await this.#make(await this.#offersButton('last slide'), () => this.press('End'));
    await this.offers('step');
  }

  async #make({ guard }: LessonButton, pressOnce: () => Promise<void>): Promise<void> {
    await pressOnce();
    if (guard === 'twice') {
      await this.room.pass(CONFIRMATION_MS.min + REACTION_MS);
      await pressOnce();
    }
    await this.room.pass(REACTION_MS);
    await this.room.until('a page that isn’t busy', () => this.controls?.waitsFor === null);
    if (this.controls!.problem !== null) throw new Error(`the bar said: ${this.controls!.problem}`);
  }
}
