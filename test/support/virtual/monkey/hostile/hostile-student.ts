import * as v from 'valibot';
import type { Node } from '#src/node/runtime/node.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { type LinkMessage, linkMessageSchema } from '#src/node/wire/link-messages.ts';
import { Liar } from '../../../attacks/liar.ts';
import type { StudentPage } from '../../pages/student.ts';
import type { Student } from '../../virtual-class.ts';

/** What a student can reach from their own console. The page's honest code goes on running beside it. */
export class HostileStudent {
  readonly student: Student;
  /** The protocols of its node's present incarnation. */
  liars: readonly Liar[] = [];
  /** By kind, the latest true annotation that its node has recorded. */
  readonly annotations = new Map<string, Extract<EventBody, { type: 'annotation' }>>();
  /** By type, the latest message that its page has sent to the teacher's. */
  readonly linkMessages = new Map<string, LinkMessage>();
  /** The teacher's page gets what these return, in place of the truth. It gets no link message for null. */
  readonly eventForgers: ((event: TraceEvent) => TraceEvent)[] = [];
  readonly linkForgers: ((message: LinkMessage) => LinkMessage | null)[] = [];
  readonly frameForgers: ((frame: Uint8Array) => Uint8Array)[] = [];
  #isInventing = false;

  /** @param student whose page hasn't loaded yet */
  constructor(student: Student) {
    this.student = student;
    student.onLoad = (content) => {
      this.#takeOverNodes(content);
      this.#takeOverEvents(content);
    };
  }

  get neighbours(): NodeId[] {
    return this.student.openLinks;
  }

  /** The fields that tie a message to the open round and board. Nobody reads a lie without them. */
  get context(): { readonly round: number; readonly edition: number } {
    const { shows, content } = this.student;
    return { round: shows.activity?.round ?? 0, edition: content.node.choices.boardEdition };
  }

  /** Call it once the page has a link to the teacher's. Each page has classes of its own, so no other is changed. */
  takeOverLinks(): void {
    const { room, content } = this.student;
    const link = content.node.roomConnection.mesh.link(room.teacher.id)!;
    const prototype = Object.getPrototypeOf(link) as typeof link;
    const [sendManagement, sendFrame] = [Reflect.get(prototype, 'sendManagement'), Reflect.get(prototype, 'send')];
    const { frameForgers } = this;
    const forge = (message: LinkMessage) => {
      this.linkMessages.set(message.type, message);
      return this.linkForgers.reduce<LinkMessage | null>((soFar, forger) => soFar && forger(soFar), message);
    };
    prototype.sendManagement = function (message) {
      const sent = this.id === room.teacher.id ? forge(message) : message;
      if (sent !== null) sendManagement.call(this, sent);
    };
    prototype.send = function (frame, lane) {
      const sent = this.id === room.teacher.id ? frameForgers.reduce((soFar, forger) => forger(soFar), frame) : frame;
      return sendFrame.call(this, sent, lane);
    };
  }

  /** Does this as a step of its node: at once, and then again and again. */
  repeat(times: number, everyMs: Milliseconds, act: () => void): void {
    const { page, content } = this.student;
    for (let time = 0; time < times; time++) page.after(time * everyMs, () => content.node.node?.dispatch(act));
  }

  /** Puts an event into its node's trace, with a true stamp unless the event has one. */
  record(event: object): void {
    this.#isInventing = true;
    // The fields of an order are spread over its type, so this call records events of any type.
    this.student.content.node.node!.recordOrder(event as never);
    this.#isInventing = false;
  }

  /** Sends a message below the protocols, if it fits the schema. */
  sendOnLink(to: NodeId, message: unknown): void {
    if (v.is(linkMessageSchema, message))
      this.student.content.node.roomConnection.mesh.link(to)?.sendManagement(message);
  }

  #takeOverNodes({ node: { lifecycle } }: StudentPage): void {
    let current = lifecycle.node;
    Object.defineProperty(lifecycle, 'node', {
      get: () => current,
      set: (node: Node | null) => {
        current = node;
        if (node) this.liars = Liar.of(node);
      },
    });
  }

  #takeOverEvents({ node: { recorder } }: StudentPage): void {
    const { record } = recorder;
    const recordForged = (event: TraceEvent): void => {
      if (event.type === 'annotation' && !this.#isInventing) {
        const { type, protocol, kind, detail } = event;
        this.annotations.set(kind, { type, protocol, kind, detail });
      }
      const forged = this.eventForgers.reduce((soFar, forger) => forger(soFar), event);
      if (v.is(eventSchema, forged)) record(forged);
    };
    Object.assign(recorder, { record: recordForged });
  }
}
