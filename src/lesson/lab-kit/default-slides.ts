import * as v from 'valibot';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import type { Panel, Slide, TallyPicture, Thing } from '../../room/slides/slide.ts';
import { say, textOf, type Words, who } from '../../room/slides/words.ts';
import type { ChoiceAction } from './action.ts';
import {
  type CausalStory,
  causalStory,
  type Moment,
  momentsOf,
  type PlayedGroup,
  latestOfEachNode,
} from './causal-story.ts';
import { ownLinesOf, revealedActor } from './default-look.ts';
import type { Report, Seen } from './history.ts';
import type { DefinedLab } from './kinds.ts';
import type { PlayerGroup } from './players.ts';
import { holdsIn, type Property } from './property.ts';
import type { AnyLabTypes } from './protocol.ts';
import { answerTextOf, defaultSettings, rightAnswersOf } from './question.ts';
import { atMost, ideaSlide, yourRound } from './telling.ts';
import type { Facts, Imagine, Telling } from './facts.ts';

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
  /** How the property broke. Null if it held. */
  readonly breach: Words | null;
  readonly heldBecause: string | undefined;
  /** The report that broke it, if it's a safety property. */
  readonly last?: Report<AnyLabTypes>;
}

/** A story takes this many slides before its conclusion, each with two lines at most. */
const MAX_STEPS = 3;
const MAX_SENTENCE_LENGTH = 100;
const MAX_STAGE_PLACES = 4;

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
  const contrast = other && { ...endingLike(other, real), title: other.title };
  const witnesses = witnessesIn(example.breach ?? contrast?.breach ?? []);
  const storyOf = ({ played }: Example) => causalStory(played, witnesses.length > 0 ? witnesses : lastToReport(played));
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
      panels: [{ picture: story.pictureUpTo(last), ...rule }],
    })),
    conclusionOf(example, story.pictureUpTo()),
  ];
  if (property && isMixed) slides.push({ says: [summary], panels: [{ picture: tallyOf(property, seen.groups) }] });
  if (!hasMadeItsPoint) return slides;

  if (contrast)
    slides.push(conclusionOf(contrast, storyOf(contrast).pictureUpTo(), { title: [contrast.title], isImagined: true }));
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
  const { messages, reports, choices } = seen.historyOf(group);
  const history = {
    messages,
    reports: latestOfEachNode(reports, ({ id }) => id),
    choices: latestOfEachNode(choices, ({ id }) => id),
  };
  const played = { ...history, look: lab.look, settings, ids: group[0].group, roles: new Map<NodeId, Thing>(roles) };
  const whole = { played, group, breach: property?.brokenBy(group) ?? null, heldBecause: property?.heldBecause };
  if (property?.kind !== 'always' || !whole.breach) return whole;
  // Safety breaks at one report, and the story ends there.
  const reportedById = new Map<NodeId, object>();
  for (const last of played.reports) {
    const breach = property.brokenBy(withReported(group, reportedById.set(last.id, last.reported)));
    if (breach) return { ...upTo(whole, last), breach, last };
  }
  return whole;
}

const withReported = (group: Group, reportedById: ReadonlyMap<NodeId, object>) =>
  group.map((self) => ({ ...self, reported: reportedById.get(self.id) ?? {} })) as unknown as Group;

function upTo(example: Example, last: Report<AnyLabTypes>): Example {
  const { played, group } = example;
  const reports = played.reports.slice(0, played.reports.indexOf(last) + 1);
  // What its node sent in the same step is no part of the story.
  const messages = played.messages.filter(({ from, sentAt }) =>
    from === last.id ? sentAt < last.at : sentAt <= last.at,
  );
  const choices = played.choices.filter(({ at }) => at <= last.at);
  const soFar = withReported(group, new Map(reports.map(({ id, reported }) => [id, reported])));
  return { ...example, played: { ...played, reports, messages, choices }, group: soFar };
}

/** A round in which the property held is told up to the report that broke it in the other: say, a node's second read. */
function endingLike(held: Example, { played, last }: Example): Example {
  if (last === undefined) return held;
  const isAlike = ({ id, fields }: Report<AnyLabTypes>) => id === last.id && fields.join() === last.fields.join();
  const same = held.played.reports.filter(isAlike)[played.reports.filter(isAlike).length - 1];
  return same ? upTo(held, same) : held;
}

const witnessesIn = (words: Words): NodeId[] => [
  ...new Set(words.flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : []))),
];

/** Without witnesses, a story is about those who had the last word. */
const lastToReport = (played: PlayedGroup): NodeId[] =>
  [
    ...new Set(
      momentsOf(played)
        .map(({ id }) => id)
        .toReversed(),
    ),
  ].slice(0, MAX_STAGE_PLACES);

/** The same students with the same choices, in the first variant in which the property ends otherwise. */
function contrastTo(
  lab: Lab,
  seen: Seen<AnyLabTypes>,
  example: Example,
  property: Property<AnyLabTypes>,
  imagine: Imagine<AnyLabTypes>,
): (Example & { readonly title: string }) | null {
  const { ids } = example.played;
  // The simulator gives one answer to each of a student's questions, so their last one comes first.
  const actions = example.played.choices.toReversed().flatMap(({ id, question, choice }): ChoiceAction[] => {
    const parsed = v.safeParse(v.pipe(v.string(), v.parseJson()), choice);
    const place = ids.indexOf(id);
    return parsed.success ? [{ do: 'decide', place, question, choice: parsed.output as Json, pace: 'at once' }] : [];
  });
  const defaults = defaultSettings(lab);
  for (const [text, changes] of Object.entries({ ...lab.variants, 'The lab has its usual settings': {} })) {
    const settings = { ...defaults, ...changes };
    const same = lab.properties(settings).find(({ name }) => name === property.name);
    if (!same || JSON.stringify(settings) === JSON.stringify({ ...defaults, ...seen.settings })) continue;
    const other = imagine({ group: ids, settings, actions });
    if (!other || holdsIn(same, other.groups[0]) === !example.breach) continue;
    return { ...exampleOf(lab, other, other.groups[0], same), title: inLowerCase(text) };
  }
  return null;
}

/** A slide for each moment that has a sentence. If they're too many, the shortest neighbours share one, or the first go. */
function stepsOf({ moments }: CausalStory, introduce: (id: NodeId) => Words): { says: Words; last: Moment }[] {
  const told = moments.filter(({ did }) => did !== null);
  const steps = told.map((last) => {
    const subject = told.find(({ id }) => id === last.id) === last ? introduce(last.id) : who(last.id);
    return { says: say`${subject} ${last.did!}.`, last };
  });
  const joinedAt = (i: number) => say`${steps[i]!.says} ${steps[i + 1]!.says}`;
  const lengthAt = (i: number) => textOf(joinedAt(i), () => 'Hedgehog').length;
  while (steps.length > MAX_STEPS) {
    const [shortest = 0] = [...steps.keys()].slice(0, -1).sort((a, b) => lengthAt(a) - lengthAt(b));
    if (lengthAt(shortest) > MAX_SENTENCE_LENGTH) steps.shift();
    else steps.splice(shortest, 2, { says: joinedAt(shortest), last: steps[shortest + 1]!.last });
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
  const rows = [actors.slice(0, look.topRowCount), atMost(MAX_STAGE_PLACES, actors.slice(look.topRowCount))];
  return {
    title: yourRound([breach ? 'the rule was broken' : 'how it ended']),
    picture: { kind: 'stage', rows: rows.filter((row) => row.length > 0), arrows: [] },
  };
}
