import { expect, test } from 'vitest';
import { kindOfBrowser } from '#client/session/student/reporting/device-report.ts';
import { fieldReport } from '#client/session/teacher/field-report.ts';

const IPHONE = 'Mozilla/5.0 (iPhone; CPU iPhone OS 16_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';
const ANDROID = 'AppleWebKit/537.36 (KHTML, like Gecko)';

test.each([
  [`${IPHONE} Version/16.5 Mobile/15E148 Safari/604.1`, 'Safari 16 iOS'],
  [`${IPHONE} CriOS/120.0.6099.119 Mobile/15E148 Safari/604.1`, 'Chrome 120 iOS'],
  [`${IPHONE} Mobile/15E148`, 'an app’s own browser 16 iOS'],
  [`Mozilla/5.0 (Linux; Android 10; K) ${ANDROID} Chrome/110.0.0.0 Mobile Safari/537.36`, 'Chrome 110 Android'],
  [`Mozilla/5.0 (Linux; Android 13; wv) ${ANDROID} Version/4.0 Chrome/119.0.0.0`, 'an app’s own browser 119 Android'],
  [`Mozilla/5.0 (Linux; Android 13) ${ANDROID} SamsungBrowser/23.0 Chrome/115.0.0.0`, 'Samsung Internet 23 Android'],
  ['Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0', 'Firefox 128 Linux'],
  ['Otter’s own browser', 'another browser 0 another system'],
])('%s is %s', (userAgent, kind) => {
  expect(Object.values(kindOfBrowser(userAgent)).join(' ')).toBe(kind);
});

test('a report adds up what the devices have said', () => {
  const safari = { type: 'device', browser: 'Safari', version: 16, system: 'iOS' } as const;
  const text = fieldReport({
    isHttps: false,
    devices: [
      { ...safari, linkedAfterMs: 900, problems: [{ kind: 'unreachable', count: 2 }] },
      { ...safari, linkedAfterMs: 7_000, problems: [{ kind: 'unreachable', count: 1 }] },
      { ...safari, version: 18, linkedAfterMs: 1_200, problems: [{ kind: 'TypeError', count: 1 }] },
    ],
    unreportedCount: 1,
    paths: ['host', 'relay', 'host'],
    sleeps: [{ lengthMs: 40_000, wasAnnounced: false }],
    asleepCount: 2,
  });
  expect(text).toMatchInlineSnapshot(`
    "Netsplit: a report from a lesson over plain http
    It has no names or addresses.

    Browsers
      2 × Safari 16 on iOS
      1 × Safari 18 on iOS
      1 × never linked to the teacher’s page

    From opening the page to its first link
      median 1.2 s, longest 7.0 s

    Links between students, now
      2 × direct, in one network
      1 × through the relay

    Sleeps
      1 ended, 1 of them without the page saying that it was hidden
      median 40.0 s, longest 40.0 s
      2 asleep now

    Errors
      3 × a link found no path, or lost it (Safari 16 on iOS)
      1 × the page threw TypeError (Safari 18 on iOS)
    "
  `);
});
