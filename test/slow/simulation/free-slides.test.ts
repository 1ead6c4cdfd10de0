import { expect, test } from 'vitest';
import lostUpdate from '#src/course/template/lab.ts';
import printer from '#src/course/template/printer.ts';
import type { Message, Report, Seen } from '#src/lesson/lab-kit/history.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { lookOfReport } from '#src/lesson/lab-kit/default-look.ts';
import { wordsOf } from '#src/lesson/lab-kit/look.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Slide, TimePicture } from '#src/room/slides/slide.ts';
import { textOf, type Words } from '#src/room/slides/words.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';
import { tellRound } from '../../support/simulated/told-rounds.ts';
import { tries } from '../../support/tries.ts';

/** SLIDE-4, for every lab whose slides the kit makes. The causes are worked out anew here, with vector clocks. */

/** All three ask at once, which is more than a slide has room for. */
const crowdedPrinter: typeof printer = {
  ...printer,
  create(host) {
    // Each is told that it's not the one who comes later, and keeps its rank.
    const group = host.group.flatMap((id, index) => (index === 2 ? ['nobody' as NodeId, id] : id));
    return printer.create({ ...host, group });
  },
  links: (group) =>
    group.flatMap(({ id: from }) =>
      group.flatMap(({ id: to }) =>
        from === to ? [] : { from, to, hold: !group.every(({ reported }) => reported['asked']) },
      ),
    ),
};

const LABS: readonly TeamLab[] = [
  ...(await Promise.all(['pass-it-on', 'read-it-twice', 'same-steps'].map(courseLab))),
  ...Object.entries({ lostUpdate, printer, crowdedPrinter }).map(([name, lab]) => ({
    ...lab,
    name: name.toLowerCase(),
    title: name,
  })),
];

const plain = (words: Words = []) => textOf(words, String);

/** Each report that has a look, with the reports and the distinct messages that happened before it. */
function eventsOf(lab: TeamLab, seen: Seen<AnyLabTypes>, ids: readonly string[]) {
  const group = seen.groups.find(([first]) => first.group.includes(ids[0] as NodeId))!;
  const { reports, messages } = seen.historyOf(group);
  const isDrawn = (message: Message<AnyLabTypes>) =>
    message.from !== message.to && lab.look.carriedBy(message, seen.settings);
  const pillsOf = ({ id, reported, fields }: Report<AnyLabTypes>) =>
    fields.flatMap((field) => lookOfReport(lab.look.reports, { id, group: group[0].group, reported }, field) ?? []);
  /** For each node, the time of its latest event that this node knows of by then. */
  function clockAt(id: NodeId, time: number): Map<NodeId, number> {
    const clock = new Map([[id, time]]);
    for (let hasGrown = true; hasGrown;) {
      const news = messages.filter(
        ({ from, to, sentAt, arrivesAt }) =>
          (arrivesAt ?? Infinity) <= (clock.get(to) ?? -1) && sentAt > (clock.get(from) ?? -1),
      );
      for (const { from, sentAt } of news) clock.set(from, Math.max(sentAt, clock.get(from) ?? -1));
      hasGrown = news.length > 0;
    }
    return clock;
  }
  return reports.flatMap((report) =>
    pillsOf(report).map((pill) => {
      const clock = clockAt(report.id, report.at);
      const pills = reports.flatMap((each) =>
        each.at < (clock.get(each.id) ?? -1)
          ? pillsOf(each).map(({ text }) => `${each.id} ${plain(wordsOf(text))}`)
          : [],
      );
      const arrows = messages.flatMap((message) =>
        isDrawn(message) && (message.arrivesAt ?? Infinity) <= (clock.get(message.to) ?? -1)
          ? `${message.from} ${message.to} ${plain(lab.look.carriedBy(message, seen.settings)!.text)}`
          : [],
      );
      const did = pill.did === undefined ? null : plain(wordsOf(pill.did));
      return {
        id: report.id,
        pill: `${report.id} ${plain(wordsOf(pill.text))}`,
        did,
        pills,
        arrows: [...new Set(arrows)],
      };
    }),
  );
}

function drawnIn({ lanes, arrows }: TimePicture) {
  return {
    pills: lanes.flatMap(({ actor, spans }) =>
      spans.flatMap(({ thing }) => (thing.text ? `${actor.id} ${plain(thing.text)}` : [])),
    ),
    arrows: arrows.map(({ from, to, carries }) => `${from} ${to} ${plain(carries.text)}`),
  };
}

const timeDiagramOf = ({ panels: [panel] }: Slide) => (panel?.picture.kind === 'time' ? panel.picture : null);

test.for(LABS)(
  'SLIDE-4 in $name, what a sentence names is drawn and stays, and its causes are drawn or counted',
  (lab) => {
    let checkedCount = 0;
    for (const changes of [{}, ...Object.values(lab.variants)])
      for (let seed = 1; seed <= tries(6, 200); seed++) {
        const { slides, seen } = tellRound(lab, { nodes: 4, seed, changes, hasUnevenLinks: seed % 3 === 0 }).teams[0]!;
        for (const [index, slide] of slides.entries()) {
          const [picture, next] = [timeDiagramOf(slide), slides[index + 1]];
          if (picture === null) continue;
          const where = `${JSON.stringify(changes)}, seed ${seed}: ${plain(slide.says)}`;
          const drawn = drawnIn(picture);
          const isConclusion = slide.panels[0]!.verdict?.tone !== undefined;
          if (!isConclusion) {
            const later = drawnIn(timeDiagramOf(next!)!);
            expect([...later.pills, ...later.arrows], where).toEqual(
              expect.arrayContaining([...drawn.pills, ...drawn.arrows]),
            );
          }
          if (slide.panels[0]!.isImagined) continue;

          const events = eventsOf(
            lab,
            seen,
            picture.lanes.map(({ actor }) => actor.id),
          );
          const sentence = plain(slide.says);
          const withoutRoles = sentence.replace(/(?<=^\w{10}|\. \w{10}), [^.,]*,/g, '');
          // A step names what a node did, and a conclusion the nodes whose last pills show it.
          const named = isConclusion
            ? picture.lanes.flatMap(({ actor: { id } }) =>
                sentence.includes(id)
                  ? events.find(({ pill }) => pill === drawn.pills.findLast((each) => each.startsWith(id)))!
                  : [],
              )
            : events.filter(({ id, did }) => did !== null && withoutRoles.includes(`${id} ${did}.`));
          expect(isConclusion || named.length > 0, where).toBe(true);
          // A node may have done the same twice. The first time has the fewest causes.
          for (const event of named.filter((each) => named.find(({ pill }) => pill === each.pill) === each)) {
            const missing = [
              ...event.pills.filter((each) => !drawn.pills.includes(each)),
              ...event.arrows.filter((each) => !drawn.arrows.includes(each)),
            ];
            expect(drawn.pills, where).toContain(event.pill);
            expect(missing.length, where).toBeLessThanOrEqual(picture.leftOutCount ?? 0);
            checkedCount += 1;
          }
        }
      }
    expect(checkedCount).toBeGreaterThan(0);
  },
);
