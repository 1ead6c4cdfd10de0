import * as v from 'valibot';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import { detailOfReport, REPORT_KIND, type ReportedFields } from '#src/lesson/lab-kit/report.ts';
import type { Detail } from '#src/node/runtime/host.ts';
import type { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { decodeBody, decodeFrame, encodeBody, encodeFrame } from '#src/node/wire/frame.ts';
import { linkMessageSchema } from '#src/node/wire/link-messages.ts';
import { type Extreme, extremesOf, Overheard } from '../../../attacks/extremes.ts';
import { type Liar, LIE_EVERY_MS } from '../../../attacks/liar.ts';
import { mutate, mutateDetail, withInventedIds } from '../../../attacks/mutations.ts';
import type { HostileStudent } from './hostile-student.ts';

/** The hostile student's moves. They're made from schemas and from real traffic, and none is written for one protocol. */

interface Situation {
  readonly hostile: HostileStudent;
  readonly random: Random;
  /** The name of the protocol that it aims at. */
  readonly protocol: string;
  readonly lab: TeamLab | null;
  /** For fields that take an id: its own, and those of a few classmates. */
  readonly ids: readonly NodeId[];
}

/** A burst, and a steady stream that outlasts a split. */
const PACES: readonly (readonly [times: number, everyMs: Milliseconds])[] = [
  [60, LIE_EVERY_MS],
  [200, 100],
];

const SPARED_SHARES = [0, 0.3];

/** For texts and arrays whose schema sets no limit: far more than anybody types, but a frame can carry it. */
const LONG_LENGTH = 5_000;

/** From a glance to longer than a round waits. */
const SLEEPS_MS: readonly Milliseconds[] = [500, 8_000, 30_000];

/** No node has so many events in a run. */
const FALSE_TICKS = 1_000_000;

/** Each begins a move, and may return its details for the log. */
export const MOVES = {
  'sends all kinds of extremes': (situation) => sendExtremes(situation, protocolExtremes(situation)),

  'sends the extremes of one type': (situation) => {
    const extremes = alikeIn('type', protocolExtremes(situation), situation.random);
    sendExtremes(situation, extremes);
    return extremes[0]?.type;
  },

  'repeats one extreme': (situation) => {
    const { random } = situation;
    const extremes = alikeIn('field', alikeIn('type', protocolExtremes(situation), random), random);
    const drawn = shuffled(extremes, random.next).slice(0, 1);
    sendExtremes(situation, drawn);
    return drawn.map(({ type, field, value }) => `${type} ${field} = ${value}`).join();
  },

  'replays messages': (situation) => replay(situation, (message) => message),

  'mutates messages': (situation) => replay(situation, (message) => mutate(message, situation.ids, situation.random)),

  'falls silent': (situation) => {
    liarOf(situation).isSilent = true;
  },

  'falsifies its annotations': (situation) => {
    const falsify = falsifierOf(situation);
    situation.hostile.eventForgers.push((event) =>
      event.type === 'annotation' && event.protocol === situation.protocol
        ? { ...event, detail: falsify(event) }
        : event,
    );
  },

  'invents annotations': (situation) => {
    const { hostile, protocol } = situation;
    const falsify = falsifierOf(situation);
    keepDoing(situation, () => {
      for (const annotation of hostile.annotations.values())
        if (annotation.protocol === protocol) hostile.record({ ...annotation, detail: falsify(annotation) });
    });
  },

  'reports extremes': (situation) => {
    const { hostile, lab, ids, random } = situation;
    if (lab === null) return 'no lab is open';
    const fields = Object.entries(lab.reports as v.ObjectEntries);
    const extremes = fields.flatMap(([field, schema]) => extremesOf(v.object({ [field]: schema }), ids));
    const someExtremes = random.next() < 0.5 ? extremes : [pickRandom(extremes, random.next)];
    return keepDoing(situation, () => {
      const report = pickRandom(someExtremes, random.next).build(new Overheard()) as ReportedFields;
      const detail = { ...detailOfReport(report), round: hostile.context.round };
      hostile.record({ type: 'annotation', protocol: lab.name, kind: REPORT_KIND, detail });
    });
  },

  'invents events': (situation) => {
    const { hostile, ids, random } = situation;
    const { recorder } = hostile.student.content.node;
    const extremes = alikeIn('type', extremesOf(eventSchema, ids), random);
    keepDoing(situation, () => {
      const latest = recorder.since(recorder.end - 1, 1).events[0]!;
      const next = new Overheard().add({ ...latest, sequence: latest.sequence + 1 });
      hostile.record(pickRandom(extremes, random.next).build(next) as object);
    });
    return extremes[0]!.type;
  },

  'sends extremes below the protocols': (situation) => {
    const { hostile, ids, random } = situation;
    const extremes = alikeIn('type', extremesOf(linkMessageSchema, ids), random);
    keepDoing(situation, () => {
      const extreme = pickRandom(extremes, random.next);
      const message = extreme.build(new Overheard().add(hostile.linkMessages.get(extreme.type)));
      for (const to of [hostile.student.room.teacher.id, ...hostile.neighbours]) hostile.sendOnLink(to, message);
    });
    return extremes[0]!.type;
  },

  'mutates what it sends the teacher': ({ hostile, ids, random }) => {
    hostile.linkForgers.push((message) => {
      const changed = mutate(message, ids, random);
      return v.is(linkMessageSchema, changed) ? changed : message;
    });
    hostile.frameForgers.push((frame) => {
      const body = decodeBody(frame);
      return body.ok ? encodeBody(mutate(body.value, ids, random)) : frame;
    });
  },

  'keeps something from the teacher': ({ hostile, random }) => {
    const type = pickRandom([...hostile.linkMessages.keys()], random.next);
    hostile.linkForgers.push((message) => (message.type === type ? null : message));
    return type;
  },

  'falsifies vector clocks': ({ hostile: { student } }) => {
    const [{ transport }, { code }] = [student.content.node, student.room.server];
    const send = transport.send.bind(transport);
    transport.send = (to, bytes, lane) => {
      const decoded = decodeFrame(bytes, code);
      if (!decoded.ok) throw new Error('a node has made a frame that can’t be read');
      const { vector, body, ...header } = decoded.frame;
      const ticks = vector.ticks.map((tick) => Math.max(tick, FALSE_TICKS));
      return send(to, encodeFrame(code, header, { ...vector, ticks }, body) ?? bytes, lane);
    };
  },

  'fakes sleep': ({ hostile, random }) => {
    const { world } = hostile.student.room;
    const [since, sleepMs, isAnnounced] = [world.now, pickRandom(SLEEPS_MS, random.next), random.next() < 0.5];
    hostile.linkForgers.push((message) => {
      const isAwake = Math.floor((world.now - since) / sleepMs) % 2 === 1;
      if (isAwake) return message;
      if (!isAnnounced) return null;
      return message.type === 'heartbeat' ? { ...message, isHidden: true } : message;
    });
    return `${isAnnounced ? 'hidden' : 'silent'} and awake in turn, for ${sleepMs} ms each`;
  },
} satisfies { readonly [kind: string]: (situation: Situation) => string | void };

export type MoveKind = keyof typeof MOVES;

/** A node that has just restarted may still lack the protocol. Its first one then stands in. */
const liarOf = ({ hostile: { liars }, protocol }: Situation): Liar =>
  liars.find(({ definition }) => definition.name === protocol) ?? liars[0]!;

const protocolExtremes = (situation: Situation): Extreme[] => liarOf(situation).extremes(situation.ids, LONG_LENGTH);

/** Draws a type or a field, each with the same chance, and returns its extremes. */
function alikeIn(part: 'type' | 'field', extremes: readonly Extreme[], random: Random): Extreme[] {
  // The further words of a type name the variants within it.
  const nameOf = (extreme: Extreme) => extreme[part].split(' ')[0];
  const drawn = pickRandom([...new Set(extremes.map(nameOf))], random.next);
  return extremes.filter((extreme) => nameOf(extreme) === drawn);
}

/** Some lies do more harm if not everybody hears them, so half of the moves spare a few neighbours throughout. */
function victimsOf({ hostile, random }: Situation): NodeId[] {
  const sparedShare = pickRandom(SPARED_SHARES, random.fork('spared').next);
  return hostile.neighbours.filter((id) => random.fork(id).next() >= sparedShare);
}

function keepDoing({ hostile, random }: Situation, act: () => void): void {
  hostile.repeat(...pickRandom(PACES, random.next), act);
}

function sendExtremes(situation: Situation, extremes: readonly Extreme[]): void {
  const { hostile, random } = situation;
  // Some protocols only speak through another one.
  if (extremes.length === 0) return;
  keepDoing(situation, () => {
    const extreme = pickRandom(extremes, random.next);
    const build = (heard: Overheard) => withInventedIds(extreme.build(heard.add(hostile.context)), random);
    liarOf(situation).lie({ ...extreme, build }, victimsOf(situation));
  });
}

function replay(situation: Situation, change: (message: unknown) => unknown): void {
  const { random } = situation;
  keepDoing(situation, () => {
    const liar = liarOf(situation);
    const message = change(pickRandom([...liar.realMessages.values()], random.next));
    for (const to of victimsOf(situation)) liar.send(to, message);
  });
}

/** Half of the liars stick to their story: they change all annotations of one kind in the same way. */
function falsifierOf({ ids, random }: Situation): (annotation: { kind: string; detail: Detail }) => Detail {
  const isConsistent = random.next() < 0.5;
  return ({ kind, detail }) => mutateDetail(detail, ids, isConsistent ? random.fork(kind) : random);
}
