import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Phone } from '../../support/phones/phone.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { STUDENT } from '../../support/tabs/controls.ts';

/** No real screen takes part. These show that the page does what browsers take as a reason to keep one on. */

const PATIENT = { timeout: 60_000 };

let classroom: Classroom;

beforeAll(async () => {
  classroom = await Classroom.open({ isInsecure: true, browser: { isWhole: true } });
});
afterAll(() => classroom?.close());

const switchOf = ({ page }: Phone, checked: boolean) =>
  page.getByRole('switch', { name: STUDENT.keepScreenOn, checked });
const tapElsewhere = ({ page }: Phone) => page.getByRole('heading', { name: STUDENT.clocks }).tap();

describe('over plain http', () => {
  let phone: Phone;
  const step = orderedSteps();

  beforeAll(async () => {
    phone = await Phone.in(classroom.browser);
  });
  afterAll(() => phone?.page.context().close());

  const isPlaying = () => phone.page.evaluate(() => document.querySelector('video')?.paused === false);
  const clocksAt = () => phone.page.getByRole('heading', { name: STUDENT.clocks }).boundingBox();

  step('nothing moves when the switch arrives, or when it goes on', async () => {
    let deliver!: () => void;
    const delivered = new Promise<void>((resolve) => (deliver = resolve));
    await phone.page.route('**/KeepScreenOn-*.js', (route) => delivered.then(() => route.continue()));
    await phone.scan(classroom.joinUrl);
    await phone.student.is('joined');
    await clocksAt();
    await phone.page.evaluate(() => document.fonts.ready.then(() => {}));
    const before = await clocksAt();

    deliver();
    await switchOf(phone, false).tap();
    await switchOf(phone, true).waitFor();
    expect(await clocksAt()).toEqual(before);
  });

  step('one tap anywhere starts a video with sound and without `loop`, which never ends', async () => {
    await phone.page.reload();
    await switchOf(phone, false).waitFor();
    await tapElsewhere(phone);
    await switchOf(phone, true).waitFor();

    const rewound = await phone.page.locator('video').evaluate(async (video: HTMLVideoElement) => {
      let hasEnded = false;
      video.addEventListener('ended', () => (hasEnded = true));
      await new Promise((resolve) => video.addEventListener('seeked', resolve));
      const { loop, muted, paused } = video;
      const hasSound = 'webkitAudioDecodedByteCount' in video && video.webkitAudioDecodedByteCount !== 0;
      return { loop, muted, paused, hasEnded, hasSound, hasPicture: video.videoWidth > 0 };
    });
    expect(rewound).toEqual({
      loop: false,
      muted: false,
      paused: false,
      hasEnded: false,
      hasSound: true,
      hasPicture: true,
    });
  });

  step('it stops while the page is hidden, and goes on without a tap', async () => {
    await phone.hide();
    await expect.poll(isPlaying, PATIENT).toBe(false);
    await phone.show();
    await expect.poll(isPlaying, PATIENT).toBe(true);
  });

  step('once it’s switched off, neither a tap nor a reload starts it', async () => {
    await switchOf(phone, true).tap();
    await tapElsewhere(phone);
    expect(await isPlaying()).toBe(false);

    await phone.page.reload();
    await switchOf(phone, false).waitFor();
    await tapElsewhere(phone);
    expect(await isPlaying()).toBe(false);
    expect(phone.errors).toEqual([]);
  });
});

test('in a secure context, a wake lock is held without a tap, again after a sleep, and until it’s switched off', async () => {
  const phone = await Phone.in(classroom.browser);
  await phone.page.context().grantPermissions(['screen-wake-lock']);
  await phone.scan(classroom.server.joinUrl);
  await switchOf(phone, true).waitFor();
  const locks = await phone.page.evaluateHandle(() => {
    const granted: WakeLockSentinel[] = [];
    const request = navigator.wakeLock.request.bind(navigator.wakeLock);
    navigator.wakeLock.request = async (type) => granted[granted.push(await request(type)) - 1]!;
    return granted;
  });
  const held = () => locks.evaluate((granted) => granted.filter(({ released }) => !released).length);

  await phone.hide();
  await phone.show();
  await expect.poll(held, PATIENT).toBe(1);
  await tapElsewhere(phone);
  expect(await phone.page.locator('video').count()).toBe(0);

  await switchOf(phone, true).tap();
  await expect.poll(held, PATIENT).toBe(0);
  expect(phone.errors).toEqual([]);
});
