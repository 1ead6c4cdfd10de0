import { type AnyLab, type AnyLabTypes, type Group, type Measure, startingSettings, type Story } from '../labs/lab.ts';
import { measuredForTheory, type Measured } from '../labs/measure.ts';
import { smallestGroup } from '../labs/round.ts';
import type { StoryView } from '../room/story.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { sentenceOf } from './change-story.ts';
import { type AimedClass, type AimedClasses, aimedClasses, type CalmClass, fairFaults } from './fair-faults.ts';
import { isOff } from './lab-proof.ts';
import { type Conditions, type PlayedRound, playRound, TROUBLES } from './lab-round.ts';
import { plainStory } from './plain-story.ts';
import type { MessageFault } from './steering.ts';
import type { SimulatedRound } from './what-if.ts';

/**
 * Plays hundreds of small classes with somebody's protocol, with lost messages, crashes and reloads, and looks for the
 * smallest one that breaks it.
 */

/** A measure's result in all classes of one variant. */
export type Verdict = Attack['verdicts'][number];

/** The smallest class that shows the fault. */
export interface Break {
  readonly round: string;
  /** 'Tickets sold per buyer: 2. No more than 1 is allowed.' */
  readonly says: string;
  /** The lab's own protocol does that, too, with these settings. */
  readonly isUsual: boolean;
  readonly nodes: number;
  readonly messages: number;
  readonly lost: number;
  readonly trouble: string | null;
  /** What happened at chosen messages, a sentence for each. */
  readonly faults: readonly string[];
  readonly story: StoryView | null;
  /** The line of code that ran at each moment of the story. */
  readonly lines: readonly (string | null)[];
  /** To play this very class again. */
  readonly played: SimulatedRound;
}

interface Class {
  readonly round: string;
  readonly seed: number;
  readonly conditions: Conditions;
  readonly messages: number;
  readonly lost: readonly number[];
  readonly groups: PlayedRound['groups'];
  /** By the name of a measure, or 'stuck'. */
  readonly wrong: ReadonlyMap<string, string>;
}

interface Fault {
  readonly round: string;
  /** Null for a class that doesn't show it. */
  readonly says: (one: Class) => string | null;
  /** By what the group's nodes have reported so far. */
  readonly isIn: (group: Group<AnyLabTypes>) => boolean;
}

/** Enough for a majority, and few enough to be quick. */
const NODES = 6;
/** For every this many messages in a class, one node fewer plays, but never fewer than a majority needs. */
const BUSY = 1_000;
const FEWEST_NODES = 3;

/** No faults except the lab's own. */
const CALM = { notesLost: 0, isBrief: true, trouble: null };

/** In every second class, this share of datagrams gets lost, in addition to the lab's own faults. */
const LOSS = 0.05;

/** How often each smaller class is tried, and how often single losses are undone. */
const MAX_TRIES = 12;
/** Enough to see something that happens in every class. */
const FEW_TRIES = 3;
const MAX_DELIVERED = 40;

const STUCK = 'stuck';

/** Means vary by chance, so they may exceed their limits by this much. */
const TOLERANCE = 0.02;

export class Attack {
  private readonly lab: AnyLab;
  private readonly usual: AnyLab;
  private readonly onClass: () => void;
  private readonly nodes: number;
  private readonly rounds: { readonly [round: string]: object };
  private readonly classes: Class[] = [];
  private plan: AimedClasses | null = null;
  /** With the lab's own protocol, by variant. */
  private readonly known = new Map<string, Class[]>();

  /**
   * @param usual the original lab. What goes wrong there, too, isn't the author's fault
   * @param onClass called before each class is played
   */
  constructor(lab: AnyLab, usual: AnyLab, onClass: () => void = () => {}) {
    this.onClass = onClass;
    this.lab = lab;
    this.usual = usual;
    this.rounds = { 'As it is': {}, ...lab.variants };
    const conditions = { ...CALM, nodes: Math.max(NODES, this.inGroups('As it is')) };
    let messages = 0;
    const watch = ({ type }: TraceEvent) => void (messages += type === 'send' ? 1 : 0);
    this.playRound(usual, this.settingsOf('As it is'), 0, { ...conditions, watch });
    this.nodes = Math.max(NODES - Math.floor(messages / BUSY), FEWEST_NODES);
  }

  /** Rotates through the variants. Throws what the protocol throws. */
  play(number: number): void {
    const names = Object.keys(this.rounds);
    const seed = Math.floor(number / names.length);
    const trouble = [null, ...TROUBLES][Math.floor(seed / 2) % (TROUBLES.length + 1)]!;
    const loss = seed % 2 === 0 ? 0 : LOSS;
    const round = names[number % names.length]!;
    const faults = this.showsFailure(round) ? {} : { trouble, loss };
    this.classes.push(this.run(round, seed, { ...CALM, nodes: this.nodesIn(round), ...faults }));
  }

  /** Always the same list, so several attacks can share it. */
  get aimed(): AimedClasses {
    return (this.plan ??= aimedClasses(this.calmClasses()));
  }

  /** Classes without faults, to choose messages from: the smallest ones of each variant that doesn't show a failure. */
  calmClasses(): CalmClass[] {
    return Object.keys(this.rounds).flatMap((round) => this.calmIn(round));
  }

  /**
   * Some variants exist to show how a protocol fails. There, one more fault says nothing: if a coordinator has lost its
   * disk, and the only node that knew the outcome leaves, no protocol can help.
   */
  private showsFailure(round: string): boolean {
    return this.usualClasses(round, FEW_TRIES).some(({ wrong }) => wrong.size > 0);
  }

  private calmIn(round: string): CalmClass[] {
    if (this.showsFailure(round)) return [];
    // In the smallest class, one fault can do what needs several in a larger one.
    return [...new Set([this.leastIn(round), this.smallestIn(round)])].map((nodes) => {
      let sent = 0;
      const watch = ({ type }: TraceEvent) => void (sent += type === 'send' ? 1 : 0);
      const { messages } = this.playRound(this.lab, this.settingsOf(round), 0, { ...CALM, nodes, watch });
      return { round, nodes, messages, sent, faults: fairFaults(this.lab, messages) };
    });
  }

  /** @param number of a class in `aimed` */
  playAimed(number: number): void {
    const { round, nodes, faults, isUneven, seed } = this.aimed.classes[number]!;
    const conditions = { ...CALM, nodes, faults, isUneven };
    const one = this.run(round, seed, conditions);
    // The lab's own protocol has to survive the very same.
    const usual = one.wrong.size > 0 ? this.run(round, seed, conditions, this.usual).wrong : one.wrong;
    this.classes.push({ ...one, wrong: new Map([...one.wrong].filter(([name]) => !usual.has(name))) });
  }

  /** Says what goes wrong, even if the lab's own protocol does no better. */
  brokenBy({ round, nodes, faults, isUneven, seed }: AimedClass): string[] {
    return [...this.run(round, seed, { ...CALM, nodes, faults, isUneven }).wrong.values()];
  }

  /** Roles have nobody to talk to on their own. */
  private smallestIn(round: string): number {
    return this.lab.groups ? this.inGroups(round) : smallestGroup(this.lab);
  }

  private leastIn(round: string): number {
    const least = (this.lab.reservedRoles ?? 1) + FEWEST_NODES;
    return this.lab.groups ? this.inGroups(round) : Math.min(least, this.nodes);
  }

  /** So many nodes fill one group of each size. */
  private inGroups(round: string): number {
    return (this.lab.groups?.(this.settingsOf(round)) ?? []).reduce((a, b) => a + b, 0);
  }

  private nodesIn(round: string): number {
    return Math.max(this.nodes, this.inGroups(round));
  }

  get verdicts() {
    return Object.keys(this.rounds).flatMap((round) => {
      const classes = this.classes.filter((one) => one.round === round);
      const settings = this.settingsOf(round);
      return Object.entries(this.lab.measures).flatMap(([name, measure]) => {
        // Theory only covers the lab's own faults.
        const calm = classes.filter(
          ({ conditions }) => !conditions.loss && conditions.trouble === null && !isAimed(conditions),
        );
        const found = measuredForTheory(
          measure,
          settings,
          calm.flatMap(({ groups }) => groups),
        );
        if (found === null) return [];
        const { most = null, least = null, usually = null } = measure.limits?.(settings) ?? {};
        const isLow = least !== null && found.value < least - TOLERANCE;
        const isHigh = usually !== null && found.value > usually + TOLERANCE;
        return {
          /** `theory` is the result of the lab's own protocol. */
          round,
          name,
          label: measure.label,
          isShare: 'share' in measure,
          value: found.value,
          theory: found.theory,
          most,
          least,
          usually,
          isOut: isLow || isHigh,
          isWorse: isOff(measure, found) && isWorse(measure, settings, found),
          broken: classes.filter(({ wrong }) => wrong.has(name)).length,
          runs: classes.length,
        };
      });
    });
  }

  /**
   * Null if nothing is wrong.
   *
   * @param lineNow the line of the protocol that is running at this moment
   */
  shortest(lineNow: () => string | null): Break | null {
    const fault = this.worst();
    if (fault === null) return null;
    const { round } = fault;
    const shows = (one: Class) => fault.says(one) !== null;
    const found = this.classes.filter((one) => one.round === round && shows(one));
    const least = this.lab.groups?.(this.settingsOf(round))[0] ?? this.smallestIn(round);
    for (let nodes = least; nodes <= this.nodesIn(round); nodes++) {
      const calm = { ...CALM, nodes };
      const smaller = Array.from({ length: MAX_TRIES }, (_, seed) => this.run(round, seed, calm));
      found.push(...smaller.filter(shows));
      if (smaller.some(shows)) break;
    }
    const [first] = found;
    if (first === undefined) return null;
    const best = found.reduce((a, b) => (sizeOf(b) < sizeOf(a) ? b : a), first);
    const last = this.withoutLosses(best, shows);
    return this.tell(last, fault, lineNow);
  }

  /** A class that never ends is worst, then one that breaks a limit, then one that differs from theory. */
  private worst(): (Fault & { readonly isUsual: boolean }) | null {
    const counts = new Map<string, { readonly round: string; readonly name: string; count: number }>();
    for (const { round, wrong } of this.classes)
      for (const name of wrong.keys()) {
        const key = `${round} ${name}`;
        counts.set(key, { round, name, count: (counts.get(key)?.count ?? 0) + 1 });
      }
    const never = [...counts.values()]
      .sort((a, b) => Number(b.name === STUCK) - Number(a.name === STUCK) || b.count - a.count)
      .map(({ round, name }): Fault => ({
        round,
        says: ({ wrong }) => wrong.get(name) ?? null,
        isIn: (group) => this.beyond(name, this.settingsOf(round), [group]) !== null,
      }));
    // Some labs exist to show how their protocol fails. Faults that only this protocol has matter more.
    const own = never.find((fault) => !this.isUsual(fault));
    if (own) return { ...own, isUsual: false };
    const missing = this.missing();
    if (missing) return { ...missing, isUsual: false };
    const odd = this.verdicts
      .filter((verdict) => verdict.isOut || verdict.isWorse)
      // What must never be says more than what's only unusual.
      .sort((a, b) => Number(b.isOut) - Number(a.isOut))
      .map((verdict) => {
        const fault = this.unexpected(verdict);
        return { ...fault, isUsual: !verdict.isWorse && this.isUsual(fault) };
      });
    const worst = odd.find(({ isUsual }) => !isUsual) ?? odd[0];
    if (worst) return worst;
    return never[0] ? { ...never[0], isUsual: true } : null;
  }

  private isUsual({ round, says }: Fault): boolean {
    return this.usualClasses(round, MAX_TRIES).some((one) => says(one) !== null);
  }

  private usualClasses(round: string, count: number): readonly Class[] {
    const conditions = { ...CALM, nodes: this.nodesIn(round) };
    const classes = this.known.get(round) ?? [];
    this.known.set(round, classes);
    for (let seed = classes.length; seed < count; seed++) classes.push(this.run(round, seed, conditions, this.usual));
    return classes;
  }

  /** In a class, the value is on the wrong side of the expected mean. */
  private unexpected(verdict: Verdict): Fault {
    const { round, name, label, isShare, isOut, least, usually, theory, value } = verdict;
    const text = (one: number) => (isShare ? `${Math.round(100 * one)}%` : `${Number(one.toFixed(1))}`);
    const isLow = least !== null && value < least;
    const limit = isOut ? (isLow ? least : usually!) : null;
    const saysOf = (groups: Class['groups']) => {
      const found = measuredForTheory(this.lab.measures[name]!, this.settingsOf(round), groups);
      const expected = limit ?? found?.theory ?? theory!;
      const worst = found?.values.find((one) => (one - expected) * (value - (limit ?? theory!)) > 0);
      if (worst === undefined) return null;
      return `${label}: ${text(worst)}. ${limit === null ? `The lab’s own protocol has ${text(expected)} on average.` : `It should be at ${isLow ? 'least' : 'most'} ${text(limit)} on average.`}`;
    };
    return {
      round,
      says: ({ groups }) => saysOf(groups),
      isIn: (group) => saysOf([group]) !== null,
    };
  }

  /** A protocol that does nothing breaks no rule. So whatever the lab's own protocol achieves has to happen at all. */
  private missing(): Fault | null {
    for (const [round, some] of Object.entries(this.rounds)) {
      const settings = { ...startingSettings(this.lab), ...some };
      const own = this.classes.filter((one) => one.round === round).flatMap(({ groups }) => groups);
      for (const measure of Object.values(this.lab.measures)) {
        const has = (groups: Class['groups']) => measuredForTheory(measure, settings, groups) !== null;
        const isExpected = (measure.theory?.(settings, this.nodesIn(round)) ?? null) !== null;
        if (!isExpected || own.length === 0 || has(own)) continue;
        if (!has(this.usualClasses(round, FEW_TRIES).flatMap(({ groups }) => groups))) continue;
        const says = `${measure.label}: there are none. With the lab’s own protocol, there are.`;
        return {
          round,
          says: ({ groups }) => (groups.length > 0 ? says : null),
          isIn: () => false,
        };
      }
    }
    return null;
  }

  /** Null if the measure doesn't exceed its limit in these groups. */
  private beyond(name: string, settings: object, groups: Class['groups']): string | null {
    const measure = this.lab.measures[name];
    const most = measure?.limits?.(settings).most;
    if (!measure || most === undefined) return null;
    const worst = Math.max(...(measuredForTheory(measure, settings, groups)?.values ?? []));
    if (worst <= most) return null;
    return 'share' in measure
      ? `${measure.label}: that must never happen.`
      : `${measure.label}: ${Number(worst.toFixed(1))}. No more than ${most} is allowed.`;
  }

  /** Lets lost messages arrive, one by one from the last, as long as the fault still shows. */
  private withoutLosses(given: Class, shows: (one: Class) => boolean): Class {
    let best = given;
    for (const number of given.lost.toReversed().slice(0, MAX_DELIVERED)) {
      const faults = [...(best.conditions.faults ?? []), { message: number, does: 'deliver' as const }];
      const one = this.run(best.round, best.seed, { ...best.conditions, faults });
      if (shows(one) && one.lost.length < best.lost.length) best = one;
    }
    return best;
  }

  private tell(one: Class, fault: Fault & { readonly isUsual: boolean }, lineNow: () => string | null): Break {
    const says = fault.says(one)!;
    const { lab } = this;
    const { round, seed, conditions, messages, lost } = one;
    const ran: { node: NodeId; at: Milliseconds; line: string }[] = [];
    const watch = ({ node, at }: TraceEvent) => {
      const line = lineNow();
      if (line !== null) ran.push({ node, at, line });
    };
    let told: Story<AnyLabTypes> | null = null;
    const { run: _run, ...itself } = lab;
    const telling: AnyLab = {
      ...itself,
      story: (group, past, settings) => {
        // The lab can only explain its own protocol's failures.
        const own = fault.isUsual ? lab.story(group, past, settings) : '';
        const isIn = (soFar: Group<AnyLabTypes>) => attempt(() => fault.isIn(soFar)) ?? false;
        told = typeof own === 'string' ? plainStory(group, past, isIn, says) : own;
        return told;
      },
    };
    const settings = this.settingsOf(round);
    const played = this.playRound(telling, settings, seed, { ...conditions, tellsStory: true, watch });
    const story = typeof played.story === 'string' ? null : played.story;
    const lines = (story?.moments ?? []).map((moment) => {
      const [id, at] = (told as Story<AnyLabTypes> | null)?.moments.find((each) => each[2] === moment.says) ?? [];
      const own = ran.filter(({ node }) => node === id);
      // The first line in a step matters most.
      const cause = own.find((each) => Math.abs(each.at - at!) < AT_ONCE_MS);
      return (cause ?? own.findLast((each) => each.at <= at! + SAME_MS) ?? own[0])?.line ?? null;
    });
    const { nodes, loss = 0, trouble, isUneven = false, faults = [] } = conditions;
    return {
      round,
      says,
      isUsual: fault.isUsual,
      nodes,
      messages,
      lost: lost.length,
      trouble,
      story,
      lines,
      played: { settings, nodes, seed, changes: faults, loss, trouble, isUneven },
      faults: faults.filter(isBad).flatMap((one) => {
        const message = played.messages[one.message];
        return message ? sentenceOf(one, message, played.nameOf) : [];
      }),
    };
  }

  private playRound(lab: AnyLab, settings: object, seed: number, conditions: Conditions): PlayedRound {
    this.onClass();
    return playRound(lab, settings, seed, conditions);
  }

  private settingsOf(round: string): object {
    return { ...startingSettings(this.lab), ...this.rounds[round] };
  }

  private run(round: string, seed: number, conditions: Conditions, lab = this.lab): Class {
    const settings = this.settingsOf(round);
    const { groups, stuckAt, messages } = this.playRound(lab, settings, seed, conditions);
    const wrong = new Map<string, string>();
    if (stuckAt !== null) wrong.set(STUCK, `It waits for ever at ‘${stuckAt}’.`);
    else
      for (const name of Object.keys(this.lab.measures)) {
        const says = this.beyond(name, settings, groups);
        const counts = !isAimed(conditions) || this.lab.measures[name]!.limits?.(settings).always;
        if (says !== null && counts) wrong.set(name, says);
      }
    return {
      round,
      seed,
      conditions,
      messages: messages.length,
      lost: messages.flatMap(({ number, lost }) => (lost === 'by chance' ? number : [])),
      groups: stuckAt === null ? groups : [],
      wrong,
    };
  }
}

/** A protocol may beat the lab's own. If limits say which direction is better, only the other one is wrong. */
function isWorse({ limits }: Measure<AnyLabTypes>, settings: object, { value, theory }: Measured): boolean {
  const { most, least } = limits?.(settings) ?? {};
  if (most !== undefined) return value > theory!;
  return least !== undefined ? value < theory! : limits === undefined;
}

/** Times of two nodes agree to a few milliseconds, and times of one node exactly. */
const SAME_MS: Milliseconds = 5;
const AT_ONCE_MS: Milliseconds = 0.1;

/** Delivering lost messages only shows which losses matter. */
const isBad = ({ does }: MessageFault) => does !== 'deliver';
const isAimed = ({ faults = [], isUneven = false }: Conditions) => isUneven || faults.some(isBad);

/** Fewer nodes first, then fewer faults, then fewer messages. */
const sizeOf = ({ conditions, lost, messages }: Class) =>
  1e8 * conditions.nodes +
  1e7 * ((conditions.trouble === null ? 0 : 1) + (conditions.faults?.filter(isBad).length ?? 0)) +
  1e4 * lost.length +
  messages;

function attempt<Value>(act: () => Value): Value | null {
  try {
    return act();
  } catch {
    return null;
  }
}
