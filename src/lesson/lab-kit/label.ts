import * as v from 'valibot';
import { shortened as shortenedTo } from '../../node/trace/shortened.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import { textOf } from '../../room/slides/words.ts';
import { type MessageLooks, type Pill, wordsOf } from './look.ts';
import type { SeenMessage } from './history.ts';

/**
 * The labels of the arrows in a lab's space-time diagram. The sender records a message's body in its trace, and the
 * lab's `look.messages` puts that body into words.
 */

/** The body's key in the detail of a `send` event. */
export const BODY = 'body';

/** Recorded bodies must be short, because each is sent to the teacher's page as well. */
const MAX_RECORDED_LENGTH = 1_000;

/** Longer labels would cover the diagram. Bodies come from other tabs, and may hold any text. */
const MAX_LABEL_LENGTH = 32;

/** The type of a reply is that of its request, with this suffix. */
export const ANSWER_SUFFIX = '-answer';

/** The body as JSON. Null if no label needs it, or if it's too long. */
export function bodyToRecord({ look }: TeamLab, type: string, body: object): string | null {
  if (typeof lookOfType(look.messages, type) !== 'function') return null;
  const json = JSON.stringify(body);
  return json.length <= MAX_RECORDED_LENGTH ? json : null;
}

/** The schemas of a message's fields. Undefined if the lab has no message of this type. */
export function messageFieldsOf({ messages }: Pick<TeamLab, 'messages'>, type: string): v.ObjectEntries | undefined {
  const isAnswer = type.endsWith(ANSWER_SUFFIX);
  const requestType = isAnswer ? type.slice(0, -ANSWER_SUFFIX.length) : type;
  if (!Object.hasOwn(messages, requestType)) return undefined;
  return messages[requestType]![isAnswer ? 'answer' : 'body'];
}

/** Undefined unless the recorded body is one that the protocol would have accepted. */
export function recordedBody(lab: TeamLab, type: string, recorded: unknown): object | undefined {
  if (typeof recorded !== 'string' || recorded.length > MAX_RECORDED_LENGTH) return undefined;
  const fields = messageFieldsOf(lab, type);
  if (!fields) return undefined;
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.object(fields)), recorded);
  return parsed.success ? parsed.output : undefined;
}

const lookOfType = (looks: MessageLooks<AnyLabTypes>, type: string) =>
  Object.hasOwn(looks, type) ? looks[type] : undefined;

/** What a message's arrow carries. Without a look, that's the part of its type after the last hyphen. */
export function pillOf(looks: MessageLooks<AnyLabTypes>, message: SeenMessage<AnyLabTypes>): Pill {
  const { type, body } = message;
  const look = lookOfType(looks, type);
  const pill = (typeof look === 'function' ? body && look(body as never, message) : look) ?? type.replace(/.*-/, '');
  return typeof pill === 'string' ? { text: pill } : pill;
}

/** The same as a text, for a timeline. */
export const labelOf = (
  looks: MessageLooks<AnyLabTypes>,
  message: SeenMessage<AnyLabTypes>,
  nameOf: (id: NodeId) => string,
): string => shortened(textOf(wordsOf(pillOf(looks, message).text), nameOf));

/** Cuts a text to the length of a label. Use it for any text from another tab that goes into a diagram. */
export const shortened = (text: string): string => shortenedTo(text, MAX_LABEL_LENGTH);

/** Such as ‘15:03.25’. The hour is left out, because it would depend on the time zone. */
export function minutesAndSeconds(wallClockMs: Milliseconds): string {
  // An hour has 360,000 hundredths of a second.
  const hundredths = Math.floor(Math.abs(wallClockMs) / 10) % 360_000;
  const twoDigits = (count: number) => `${Math.floor(count)}`.padStart(2, '0');
  return `${twoDigits(hundredths / 6_000)}:${twoDigits((hundredths / 100) % 60)}.${twoDigits(hundredths % 100)}`;
}
