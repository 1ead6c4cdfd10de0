import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { DeviceReport, Path } from '#src/node/wire/link-messages.ts';
import type { Sleep } from '#src/lesson/observer/sleepers.ts';

/** What a lesson has shown about its devices and its network. It has no field for a name, an id or an address. */
export interface FieldNotes {
  readonly isHttps: boolean;
  /** The latest report of each real device. */
  readonly devices: readonly DeviceReport[];
  /** How many real devices are in the room, but have never reported. */
  readonly unheard: number;
  /** The path of each open link between two real devices. */
  readonly paths: readonly Path[];
  readonly sleeps: readonly Omit<Sleep, 'id'>[];
  readonly asleepNow: number;
}

const PATH_WORDS: { readonly [Kind in Path]: string } = {
  host: 'direct, in one network',
  srflx: 'direct, through a NAT',
  relay: 'through the relay',
  memory: 'in memory',
};

const PROBLEM_WORDS: { readonly [Kind in DeviceReport['problems'][number]['kind']]?: string } = {
  unreachable: 'a link found no path, or lost it',
  failed: 'WebRTC refused to connect',
  'no-answer': 'a call got no answer',
  timeout: 'a call got stuck',
  'no-route': 'a call couldn’t be passed on',
  garbage: 'a neighbour sent nonsense',
};

/** A short text that a teacher can read, and then attach to a bug report. */
export function fieldReport({ isHttps, devices, unheard, paths, sleeps, asleepNow }: FieldNotes): string {
  const kinds = devices.map(({ browser, version, system }) => `${browser}${version ? ` ${version}` : ''} on ${system}`);
  const silentSleeps = sleeps.filter(({ wasAnnounced }) => !wasAnnounced).length;
  const problems = devices.flatMap((device, i) =>
    device.problems.map(({ kind, count }): Counted => [
      `${PROBLEM_WORDS[kind] ?? `the page threw ${kind}`} (${kinds[i]})`,
      count,
    ]),
  );
  const sections = {
    Browsers: [...tally(kinds.map(once)), ...(unheard > 0 ? [`${unheard} × never linked to the teacher’s page`] : [])],
    'From opening the page to its first link': spread(devices.map(({ linkedAfterMs }) => linkedAfterMs)),
    'Links between students, now': tally(paths.map((path) => once(PATH_WORDS[path]))),
    Sleeps: [
      `${sleeps.length} ended, ${silentSleeps} of them without the page saying that it was hidden`,
      ...spread(sleeps.map(({ lengthMs }) => lengthMs)),
      `${asleepNow} asleep now`,
    ],
    Errors: tally(problems),
  };
  const body = Object.entries(sections).map(([title, lines]) =>
    [title, ...(lines.length > 0 ? lines : ['none'])].join('\n  '),
  );
  const head = `Netsplit: a report from a lesson over ${isHttps ? 'https' : 'plain http'}\nIt has no names or addresses.`;
  return `${[head, ...body].join('\n\n')}\n`;
}

type Counted = readonly [what: string, count: number];

const once = (what: string): Counted => [what, 1];

/** The most frequent first. */
function tally(items: readonly Counted[]): string[] {
  const sums = new Map<string, number>();
  for (const [what, count] of items) sums.set(what, (sums.get(what) ?? 0) + count);
  return [...sums].sort(([, a], [, b]) => b - a).map(([what, sum]) => `${sum} × ${what}`);
}

function spread(times: readonly Milliseconds[]): string[] {
  if (times.length === 0) return [];
  const sorted = times.toSorted((a, b) => a - b).map((ms) => `${(ms / 1_000).toFixed(1)} s`);
  return [`median ${sorted[Math.floor(sorted.length / 2)]}, longest ${sorted.at(-1)}`];
}
