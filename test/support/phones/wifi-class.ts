import { Lan } from '../browsers/lan.ts';
import { startTestServer, type TestServer } from '../server/server.ts';
import { type Student, studentIn } from '../tabs/classroom.ts';
import { STUDENT } from '../tabs/controls.ts';
import { Teacher } from '../tabs/teacher.ts';
import { until } from '../until.ts';
import { IPhone } from './iphone.ts';

/** With two others, the phone usually calls on some of its links, and is called on the rest. */
const LAPTOPS = 2;

/** A teacher, two laptops and an iPhone on one Wi-Fi. It needs what `whyNoIPhone` asks for. */
export class WifiClass {
  teacher!: Teacher;
  phone!: IPhone;
  readonly laptops: Student[] = [];
  readonly #lan = new Lan();
  #server: TestServer | undefined;
  #questions = 0;

  async open(): Promise<void> {
    await this.#lan.open();
    const desk = this.#lan.addHost();
    const server = (this.#server = await startTestServer(desk));
    const browser = await this.#lan.launch(desk.within);
    this.teacher = await Teacher.in(browser, server.teachUrl, { reducedMotion: 'reduce' });
    while (this.laptops.length < LAPTOPS) this.laptops.push(await studentIn(browser, server.joinUrl));
    this.phone = await IPhone.on(this.#lan);
    await this.phone.scan(server.joinUrl);
    await this.isWhole();
    await this.phone.page.getByRole('switch', { name: STUDENT.plug }).waitFor();
  }

  async close(): Promise<void> {
    await this.#server?.stop();
    await this.#lan.close();
  }

  /** Waits until the phone is linked to everybody, including any simulated students that a lab has brought. */
  async isWhole(): Promise<void> {
    const others = Math.max(LAPTOPS, (await this.laptops[0]!.call('peers')).length);
    await this.phone.student.hasOpenLinks(others);
    await this.teacher.watches(others + 1);
  }

  /** The teacher asks a question that hasn't been asked before. @returns its text */
  async ask(): Promise<string> {
    const question = `Is question ${++this.#questions} easy?`;
    await this.teacher.callConsole('close', []);
    await this.teacher.callConsole('plan', [{ title: question, steps: [{ question, answers: ['Yes', 'No'] }] }]);
    await this.teacher.callConsole('next', []);
    await this.laptops[0]!.until('the question', (net, text) => net.lab.state()?.question === text, question);
    return question;
  }

  /** The teacher opens a lab. @returns its question */
  async openLab(name: string): Promise<string> {
    await this.teacher.callConsole('open', [name]);
    return this.laptops[0]!.until(
      'the lab',
      ({ lab }, wanted) => lab.state()?.name === wanted && lab.state()!.question,
      name,
    );
  }

  async tapAnswer(): Promise<void> {
    await this.phone.page.locator('.answers button').first().tap();
  }

  /** Waits until the teacher's page has counted one answer to the open question. */
  async hasCountedTap(): Promise<void> {
    const lesson = async () => (await this.teacher.callConsole('lesson', [])) as { readonly answered: number };
    await until(async () => (await lesson()).answered === 1, { what: 'the tap at the teacher’s page' }, lesson);
  }
}
