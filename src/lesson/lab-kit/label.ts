import * as v from 'valibot';
import { shortened as shortenedTo } from '../../node/trace/shortened.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';

import type { AnyLab, AnyLabTypes, Message } from './lab.ts';

/** How an arrow learns what its message carried: the sender records the body, and the lab's label puts it into words. */

/** The body's key in the detail of a `send` event. */
export const BODY = 'body';

/** Recorded bodies must be short, because each is sent to the teacher's page as well. */
const MAX_RECORDED_LENGTH = 1_000;

/** Longer labels would cover the picture. Bodies come from other tabs, and may hold any text. */
const MAX_LABEL_LENGTH = 32;

export const ANSWER_SUFFIX = '-answer';

/** The body as JSON. Null if no label needs it, or if it's too long. */
export function bodyToRecord({ labels = {} }: AnyLab, type: string, body: object): string | null {
  if (!Object.hasOwn(labels, type) || typeof labels[type] !== 'function') return null;
  const json = JSON.stringify(body);
  return json.length <= MAX_RECORDED_LENGTH ? json : null;
}

/** Undefined unless the recorded body is one that the protocol would have accepted. */
export function recordedBody({ protocol }: AnyLab, type: string, recorded: unknown): object | undefined {
  if (typeof recorded !== 'string' || recorded.length > MAX_RECORDED_LENGTH) return undefined;
  const isAnswer = type.endsWith(ANSWER_SUFFIX);
  const question = isAnswer ? type.slice(0, -ANSWER_SUFFIX.length) : type;
  const fields = Object.hasOwn(protocol.messages, question) && protocol.messages[question]![isAnswer ? 1 : 0];
  if (!fields) return undefined;
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.object(fields)), recorded);
  return parsed.success ? parsed.output : undefined;
}

export function labelOf({ labels = {} }: Pick<AnyLab, 'labels'>, message: Message<AnyLabTypes>): string {
  const { type, body } = message;
  const label = Object.hasOwn(labels, type) ? labels[type] : undefined;
  const says = typeof label === 'function' ? body && label(body as never, message) : label;
  return shortened(says ?? type.replace(/.*-/, ''));
}

/** For texts from other tabs that go into a picture. */
export const shortened = (text: string): string => shortenedTo(text, MAX_LABEL_LENGTH);

/** The end of a time of day, such as ‘15:03.25’. The hour would depend on the time zone. */
export function minutesAndSeconds(wallClock: Milliseconds): string {
  const hundredths = Math.floor(Math.abs(wallClock) / 10) % 360_000;
  const twoDigits = (count: number) => `${Math.floor(count)}`.padStart(2, '0');
  return `${twoDigits(hundredths / 6_000)}:${twoDigits((hundredths / 100) % 60)}.${twoDigits(hundredths % 100)}`;
}
