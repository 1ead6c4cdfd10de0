import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Panel, Slide, TallyPicture, Thing, TimePicture } from '../../room/slides/slide.ts';
import { say, textOf, type Words, who } from '../../room/slides/words.ts';
import { latestOfEachNode, type Moment, momentsOf, type PlayedGroup, type Topic } from './causal-story.ts';
import { inRows, ownLinesOf, revealedActor } from './default-look.ts';
import type { Facts, Imagine, Telling } from './facts.ts';
import { groupAfter, type Report, type Seen } from './history.ts';
import type { DefinedLab } from './kinds.ts';
import type { PlayerGroup } from './players.ts';
import { fieldsReadBy, holdsIn, type Property } from './property.ts';
import type { AnyLabTypes } from './protocol.ts';
import { answerTextOf, defaultSettings, rightAnswersOf } from './question.ts';
import { LONG_NAME, type StoryPictures, storyPictures } from './story-picture.ts';
import { ideaSlide, yourRound } from './telling.ts';

/**
 * The slides of a lab that has none of its own: one group's story in a few steps, how the others ended, the same students
 * in the first variant that ends otherwise, and the idea.
 */

type Lab = Omit<DefinedLab, 'slides'>;
type Group = PlayerGroup<AnyLabTypes>;

interface RoundFacts extends Facts {
  readonly seen: Seen<AnyLabTypes>;
  /** The slides are about this one: the first that broke, or else the first. */
  readonly property: Property<AnyLabTypes> | undefined;
  /** Just those properties broke that the lab breaks on purpose. */
  readonly hasMadeItsPoint: boolean;
}

/** One group's round, up to the report that broke the property, or to its end. */
interface Example {
  readonly played: PlayedGroup;
  /** With what its nodes had reported by then. */
  readonly group: Group;
  /** The fields that the property looks at. */
  readonly fields: ReadonlySet<string>;
  /** How the property broke. Null if it held. */
  readonly breach: Words | null;
  readonly heldBecause: string | undefined;
  /** The report that broke it, if it's a safety property. */
  readonly last?: Report<AnyLabTypes>;
}

/** A story takes this many slides before its conclusion, each with two lines at most. */
const STEP_COUNT = { usual: 3, max: 5 };
const MAX_SENTENCE_LENGTH = 100;

export function defaultSlides(lab: Lab): Telling<AnyLabTypes, RoundFacts> {
  return {
    analyse: (seen) => analyse(lab, seen),
    tell: (facts, imagine) => tell(lab, facts, imagine),
    tellOne(_facts, self) {
      const lines = ownLinesOf(lab.look.reports, self);
      const last = revealedActor(lab.look.reports, self).holds?.at(-1)?.text;
      return lines.length > 0 ? lines : last ? say`Your node ended with ‘${last}’.` : null;
    },
  };
}

function analyse(lab: Lab, seen: Seen<AnyLabTypes>): RoundFacts {
  const { groups, settings } = seen;
  const properties = lab.properties(settings).filter(({ kind }) => kind !== 'sometimes');
  const isBroken = ({ brokenBy }: Property<AnyLabTypes>) => groups.some(brokenBy);
  const property = properties.find(isBroken) ?? properties[0];
  const hasMadeItsPoint = properties.every(
    (each) => each.breaksOnPurpose === 'at times' || isBroken(each) === Boolean(each.breaksOnPurpose),
  );
  const prediction = lab.question(settings, groups[0][0].group.length);
  const right = rightAnswersOf(prediction);
  const wrong = prediction.answers.map(answerTextOf).filter((answer) => !right.includes(answer));
  // Among several wrong answers, nothing says which one such a round has shown.
  const outcome = (hasMadeItsPoint ? right[0] : wrong.length === 1 ? wrong[0] : undefined) ?? '';
  return { seen, property, hasMadeItsPoint, outcome, summary: summaryOf(property, groups) };
}

function summaryOf(property: Property<AnyLabTypes> | undefined, groups: readonly Group[]): string {
  if (property === undefined) return 'The round is over.';
  const brokenCount = groups.filter(property.brokenBy).length;
  const where = brokenCount % groups.length === 0 ? 'every group' : `${brokenCount} of ${groups.length} groups`;
  const verdict = `The rule ‘${property.name}’ ${brokenCount > 0 ? 'was broken' : 'was kept'}`;
  return groups.length === 1 ? `${verdict}.` : `${verdict} in ${where}.`;
}

function tell(lab: Lab, facts: RoundFacts, imagine: Imagine<AnyLabTypes>): Slide[] {
  const { seen, property, summary, hasMadeItsPoint } = facts;
  const real = exampleIn(lab, seen, property);
  const other = property && hasMadeItsPoint ? contrastTo(lab, seen, real, property, imagine) : null;
  const example = other ? endingLike(real, other) : real;
  const contrast = other && { ...other, ...endingLike(other, real) };
  const witnesses = witnessesIn(example.breach ?? contrast?.breach ?? []);
  const fields = new Set([...example.fields, ...(contrast?.fields ?? [])]);
  const storyOf = ({ played, breach }: Example) => {
    // Liveness has only held if everybody got there.
    const isAboutAll = witnesses.length === 0 || (!breach && property?.kind === 'eventually');
    return storyPictures(played, {
      witnesses: [...new Set([...witnesses, ...(isAboutAll ? lastToReport(played, fields) : [])])],
      fields,
    });
  };
  const story = storyOf(example);

  const isMixed = new Set(seen.groups.map((group) => property && holdsIn(property, group))).size > 1;
  const conclusionOf = ({ breach, heldBecause }: Example, picture: Panel['picture'], more?: Partial<Panel>): Slide => {
    if (property === undefined) return { says: [summary], panels: [{ picture }] };
    const where = seen.groups.length > 1 && !isMixed && !more?.isImagined ? ' in every group' : '';
    const verdict: Panel['verdict'] = breach
      ? { says: [`Broken${where}: ‘${property.name}’`], tone: 'bad' }
      : { says: [`Kept${where}: ‘${property.name}’`], tone: 'good' };
    const fallback = `The rule was ${breach ? 'broken' : 'kept'}.`;
    const says = breach?.length ? breach : [(!breach && heldBecause) || fallback];
    return { says, panels: [{ picture, verdict, ...more }] };
  };
  const rule = property && { verdict: { says: [`The rule: ‘${property.name}’`] } };
  const slides: Slide[] = [
    ...stepsOf(story, (id) => introductionOf(lab, seen, example, id)).map(({ says, last }) => ({
      says,
      panels: [{ picture: story.upTo(last), ...rule }],
    })),
    conclusionOf(example, story.upTo()),
  ];
  if (property && isMixed) slides.push({ says: [summary], panels: [{ picture: tallyOf(property, seen.groups) }] });
  if (!hasMadeItsPoint) return slides;

  if (contrast) {
    const imagined = { title: [contrast.title], isImagined: true };
    const otherStory = storyOf(contrast);
    const at = otherStory.placeOf(contrast.differsFrom);
    const withCut = (picture: TimePicture): TimePicture =>
      at > 0 && contrast.differsFrom < Infinity
        ? { ...picture, cut: { label: ['same until here'], at: picture.lanes.map(() => at) } }
        : picture;
    const decision = otherStory.moments.find((moment) => moment.did !== null && moment.at >= contrast.differsFrom);
    if (decision && decision !== otherStory.moments.at(-1))
      slides.push({
        says: say`${who(decision.id)} ${decision.did!}.`,
        panels: [{ picture: withCut(otherStory.upTo(decision)), ...rule, ...imagined }],
      });
    slides.push(conclusionOf(contrast, withCut(otherStory.upTo()), imagined));
  }
  // The question's answer stands below this picture, so it's of the round that gave that answer.
  const concept = lab.concept(seen.settings);
  return [...slides, ideaSlide({ ...concept, definition: concept.definition || summary }, stageOf(lab, real))];
}

/** The learner's group if it can be the example, or else the one with the shortest story. A broken one comes first. */
function exampleIn(lab: Lab, seen: Seen<AnyLabTypes>, property: Property<AnyLabTypes> | undefined): Example {
  const broken = seen.groups.filter((group) => property?.brokenBy(group));
  const candidates = broken.length > 0 ? broken : seen.groups;
  const own = candidates.filter((group) => group.some(({ id }) => id === seen.learner));
  const examples = (own.length > 0 ? own : candidates).map((group) => exampleOf(lab, seen, group, property));
  return examples.reduce((best, each) => (each.played.reports.length < best.played.reports.length ? each : best));
}

function exampleOf(lab: Lab, seen: Seen<AnyLabTypes>, group: Group, property?: Property<AnyLabTypes>): Example {
  const settings = seen.settings as object;
  // A sentence can introduce one special node, but nobody keeps several in mind.
  const roles = (lab.group.specialRoles > 1 ? group : []).flatMap((self) => {
    const role = roleOf(lab, self, settings).replace(/^(the|an?) /, '');
    return role ? [[self.id, { text: say`${[role]}` }] as const] : [];
  });
  const { messages, reports, choices, starts } = seen.historyOf(group);
  const history = {
    messages,
    starts,
    reports: latestOfEachNode(reports, ({ id }) => id),
    choices: latestOfEachNode(choices, ({ id }) => id),
  };
  const played = { ...history, look: lab.look, settings, ids: group[0].group, roles: new Map<NodeId, Thing>(roles) };
  const fields = property ? fieldsReadBy(property, group) : new Set<string>();
  const whole = {
    played,
    group,
    fields,
    breach: property?.brokenBy(group) ?? null,
    heldBecause: property?.heldBecause,
  };
  if (property?.kind !== 'always' || !whole.breach) return whole;
  // Safety breaks at one report, and the story ends there.
  for (const last of played.reports) {
    const soFar = upTo(whole, last);
    const breach = property.brokenBy(soFar.group);
    if (breach) return { ...soFar, breach, last };
  }
  return whole;
}

function upTo(example: Example, last: Report<AnyLabTypes>): Example {
  const { played, group } = example;
  const reports = played.reports.slice(0, played.reports.indexOf(last) + 1);
  // What its node sent in the same step is no part of the story.
  const messages = played.messages.filter(({ from, sentAt }) =>
    from === last.id ? sentAt < last.at : sentAt <= last.at,
  );
  return { ...example, played: { ...played, reports, messages }, group: groupAfter(group, reports) };
}

/**
 * A round in which the property held is told until all witnesses have done what broke it in the other: say, until both
 * have printed, or until a node's second read.
 */
function endingLike(held: Example, { played, last, breach }: Example): Example {
  if (last === undefined) return held;
  const counterparts = [...new Set([last.id, ...witnessesIn(breach!)])].flatMap((witness) => {
    const isAlike = ({ id, fields }: Report<AnyLabTypes>) => id === witness && fields.join() === last.fields.join();
    return held.played.reports.filter(isAlike)[played.reports.filter(isAlike).length - 1] ?? [];
  });
  const latest = held.played.reports.findLast((report) => counterparts.includes(report));
  return latest && counterparts.some(({ id }) => id === last.id) ? upTo(held, latest) : held;
}

const witnessesIn = (words: Words): NodeId[] => [
  ...new Set(words.flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : []))),
];

/** Those who have reported what the property looks at, or else anything, the latest first. */
function lastToReport(played: PlayedGroup, fields: Topic['fields']): NodeId[] {
  const moments = momentsOf(played).toReversed();
  const onTopic = moments.filter(({ field }) => fields.has(field));
  return (onTopic.length > 0 ? onTopic : moments).map(({ id }) => id);
}

/** The same round, in the first variant in which the property ends otherwise. */
function contrastTo(
  lab: Lab,
  seen: Seen<AnyLabTypes>,
  example: Example,
  property: Property<AnyLabTypes>,
  imagine: Imagine<AnyLabTypes>,
): (Example & { readonly title: string; readonly differsFrom: Milliseconds }) | null {
  const { ids } = example.played;
  const group = seen.groups.find(([first]) => first.group === ids)!;
  const { played: history } = exampleOf(lab, seen, group);
  const sameAs = { group, settings: seen.settings, history };
  const defaults = defaultSettings(lab);
  for (const [text, changes] of Object.entries({ ...lab.variants, 'The lab has its usual settings': {} })) {
    const settings = { ...defaults, ...changes };
    const same = lab.properties(settings).find(({ name }) => name === property.name);
    if (!same || JSON.stringify(settings) === JSON.stringify({ ...defaults, ...seen.settings })) continue;
    const other = imagine({ group: ids, settings, sameAs });
    if (!other || holdsIn(same, other.groups[0]) === !example.breach) continue;
    const differsFrom = firstDifference(exampleOf(lab, other, other.groups[0]).played, history);
    return { ...exampleOf(lab, other, other.groups[0], same), title: inLowerCase(text), differsFrom };
  }
  return null;
}

/** Until this time of the imagined round, every node has shown, sent and got the same as in the real one. */
function firstDifference(imagined: PlayedGroup, real: PlayedGroup): Milliseconds {
  const beginningOf = ({ starts }: PlayedGroup) => Math.min(...starts.map(({ at }) => at));
  const [realStreams, shiftMs] = [streamsOf(real), beginningOf(imagined) - beginningOf(real)];
  const times = streamsOf(imagined).flatMap((events, stream) => {
    const others = realStreams[stream]!;
    const index = [...events, null].findIndex(
      (event, i) => !event || JSON.stringify(event.what) !== JSON.stringify(others[i]?.what),
    );
    return [events[index]?.at ?? Infinity, (others[index]?.at ?? Infinity) + shiftMs];
  });
  return Math.min(...times);
}

/** The events that come in a fixed order: each node's moments and arrivals, and each link's departures. */
function streamsOf(played: PlayedGroup): { readonly at: Milliseconds; readonly what: unknown }[][] {
  const [{ ids, messages }, moments] = [played, momentsOf(played)];
  return ids.flatMap((self) => [
    moments.flatMap(({ id, at, thing, did }) => (id === self ? { at, what: [thing, did] } : [])),
    messages
      .flatMap(({ from, to, type, body, arrivesAt: at }) =>
        to === self && at !== null ? { at, what: [from, type, body] } : [],
      )
      .sort((a, b) => a.at - b.at),
    ...ids.map((receiver) =>
      messages.flatMap(({ from, to, type, body, sentAt: at }) =>
        from === self && to === receiver ? { at, what: [type, body] } : [],
      ),
    ),
  ]);
}

/** A slide for each moment that has a sentence. If they're too many, the shortest neighbours share one, or the first go. */
function stepsOf({ moments }: StoryPictures, introduce: (id: NodeId) => Words): { says: Words; last: Moment }[] {
  const told = moments.filter(({ did }) => did !== null);
  const steps = told.map((last) => {
    const subject = told.find(({ id }) => id === last.id) === last ? introduce(last.id) : who(last.id);
    return { says: say`${subject} ${last.did!}.`, last };
  });
  const joinedAt = (i: number) => say`${steps[i]!.says} ${steps[i + 1]!.says}`;
  const lengthAt = (i: number) => textOf(joinedAt(i), () => LONG_NAME).length;
  while (steps.length > STEP_COUNT.usual) {
    const [shortest = 0] = [...steps.keys()].slice(0, -1).sort((a, b) => lengthAt(a) - lengthAt(b));
    if (lengthAt(shortest) <= MAX_SENTENCE_LENGTH)
      steps.splice(shortest, 2, { says: joinedAt(shortest), last: steps[shortest + 1]!.last });
    else if (steps.length > STEP_COUNT.max) steps.shift();
    else break;
  }
  return steps;
}

/** Such as ‘Ada, the sender,’. */
function introductionOf(lab: Lab, { settings }: Seen<AnyLabTypes>, { group }: Example, id: NodeId): Words {
  const self = group.find((each) => each.id === id);
  const role = self && roleOf(lab, self, settings);
  return role ? say`${who(id)}, ${[role]},` : who(id);
}

const roleOf = ({ look }: Lab, self: Group[number], settings: object): string =>
  inLowerCase(textOf(look.actorOf(self, settings).role ?? [], String));

const inLowerCase = (text: string): string => text.replace(/^\p{Lu}(?!\p{Lu})/u, (first) => first.toLowerCase());

function tallyOf(property: Property<AnyLabTypes>, groups: readonly Group[]): TallyPicture {
  const rowOf = (hasHeld: boolean) => ({
    of: hasHeld
      ? { text: ['kept the rule'], tone: 'good' as const }
      : { text: ['broke the rule'], tone: 'bad' as const },
    groups: groups.filter((group) => holdsIn(property, group) === hasHeld).map((group) => group.map(({ id }) => id)),
  });
  return { kind: 'tally', rows: [rowOf(false), rowOf(true)] };
}

/** How a group ended, with nothing hidden any more. */
function stageOf({ look }: Lab, { group, breach }: Example): Panel {
  const actors = group.map((self) => revealedActor(look.reports, self));
  return {
    title: yourRound([breach ? 'the rule was broken' : 'how it ended']),
    picture: { kind: 'stage', rows: inRows(actors, look.topRowCount), arrows: [] },
  };
}
