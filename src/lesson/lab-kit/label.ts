import * as v from 'valibot';
import { shortened as shortenedTo } from '../../node/trace/shortened.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';

import type { AnyLab, AnyLabTypes, Message } from './lab.ts';

/**
 * The labels of the arrows in a lab's space-time diagram. The sender records a message's body in its trace, and the
 * lab's `labels` put that body into words.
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
export function bodyToRecord({ labels = {} }: AnyLab, type: string, body: object): string | null {
  if (!Object.hasOwn(labels, type) || typeof labels[type] !== 'function') return null;
  const json = JSON.stringify(body);
  return json.length <= MAX_RECORDED_LENGTH ? json : null;
}

/** The schemas of a message's fields. Undefined if the lab has no message of this type. */
export function messageFieldsOf({ protocol }: AnyLab, type: string): v.ObjectEntries | undefined {
  const isAnswer = type.endsWith(ANSWER_SUFFIX);
  const requestType = isAnswer ? type.slice(0, -ANSWER_SUFFIX.length) : type;
  if (!Object.hasOwn(protocol.messages, requestType)) return undefined;
  return protocol.messages[requestType]![isAnswer ? 'answer' : 'body'];
}

/** Undefined unless the recorded body is one that the protocol would have accepted. */
export function recordedBody(lab: AnyLab, type: string, recorded: unknown): object | undefined {
  if (typeof recorded !== 'string' || recorded.length > MAX_RECORDED_LENGTH) return undefined;
  const fields = messageFieldsOf(lab, type);
  if (!fields) return undefined;
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.object(fields)), recorded);
  return parsed.success ? parsed.output : undefined;
}

/** The text on a message's arrow. Without a label, it's the part of the message's type after the last hyphen. */
export function labelOf({ labels = {} }: Pick<AnyLab, 'labels'>, message: Message<AnyLabTypes>): string {
  const { type, body } = message;
  const label = Object.hasOwn(labels, type) ? labels[type] : undefined;
  const text = typeof label === 'function' ? body && label(body as never, message) : label;
  return shortened(text ?? type.replace(/.*-/, ''));
}

/** Cuts a text to the length of a label. Use it for any text from another tab that goes into a diagram. */
export const shortened = (text: string): string => shortenedTo(text, MAX_LABEL_LENGTH);

/** Such as ‘15:03.25’. The hour is left out, because it would depend on the time zone. */
export function minutesAndSeconds(wallClockMs: Milliseconds): string {
  // An hour has 360,000 hundredths of a second.
  const hundredths = Math.floor(Math.abs(wallClockMs) / 10) % 360_000;
  const twoDigits = (count: number) => `${Math.floor(count)}`.padStart(2, '0');
  return `${twoDigits(hundredths / 6_000)}:${twoDigits((hundredths / 100) % 60)}.${twoDigits(hundredths % 100)}`;
}
