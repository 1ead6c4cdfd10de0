import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { AttackedRoom } from './attacked-room.ts';

/** A round may start over three times. */
const ROUND_MS: Milliseconds = 600_000;

/** After this long, the teacher goes on without the students whom a round waits for. */
const PATIENCE_MS: Milliseconds = 20_000;

/** No honest step takes this long, so the teacher then does whatever ‘Next’ offers. */
const STUCK_MS: Milliseconds = 180_000;

/** From the removal to ‘Play it again’. */
const TWO_CLICKS_MS: Milliseconds = 2_000;

/** One round of a lab or one of its variants under attack, and another after the removal. */
export async function attackLab(attacked: AttackedRoom, lab: TeamLab): Promise<void> {
  const { room, hostile, checker } = attacked;
  const { teacher, world } = room;
  const settings = pickRandom([{}, ...Object.values(lab.variants)], world.random.fork('variant').next);
  attacked.tell(`the lab opens with ${JSON.stringify(settings)}`);
  await teacher.order(({ open }) => open(lab.name, settings));
  await room.until('the lab', () => hostile.liars.some(({ definition }) => definition.name === lab.name));
  attacked.strike('early', lab.name, lab);
  await teacher.next('answers');
  for (const _slide of lab.briefing ?? []) await teacher.next('brief');
  await teacher.offers('play');
  attacked.strike('just before the start', lab.name, lab);
  await teacher.press('PageDown');
  await teachUntil(attacked, () => activityOf(attacked).phase === 'play');
  attacked.strike('just after the start', lab.name, lab);
  const hasEnded = () => activityOf(attacked).phase === 'result';
  const lastStep = lab.steps(activityOf(attacked).settings).length;
  const isNearEnd = await teachUntil(attacked, () => hasEnded() || activityOf(attacked).step === lastStep);
  attacked.strike('just before the end', lab.name, lab);
  if (!isNearEnd || !(await teachUntil(attacked, hasEnded))) return checker.fail('a round ends', progressOf(attacked));
  attacked.tell(progressOf(attacked));
  await playAgainWithoutIt(attacked);
}

async function playAgainWithoutIt(attacked: AttackedRoom): Promise<void> {
  const { room, hostile, checker } = attacked;
  const spoilt = activityOf(attacked).number;
  await room.teacher.act(({ session }) => session.removeNodes([hostile.student.id]));
  await attacked.pass(TWO_CLICKS_MS);
  await room.teacher.click('play again');
  const hasEnded = await teachUntil(attacked, () => {
    const { number, phase } = activityOf(attacked);
    return number > spoilt && phase === 'result';
  });
  // A round that was ended early counts as disturbed.
  if (hasEnded && !activityOf(attacked).isDisturbed) attacked.tell(`after the removal, ${progressOf(attacked)}`);
  else checker.fail('after the removal, a round can be played again', progressOf(attacked));
}

/** Meanwhile the teacher does what ‘Next’ asks of them to get the round to its end. */
async function teachUntil(attacked: AttackedRoom, isSo: () => boolean): Promise<boolean> {
  const { teacher } = attacked.room;
  let [lastPosition, stuckMs] = ['', 0];
  for (let waitedMs = 0; waitedMs < ROUND_MS; waitedMs += PATIENCE_MS) {
    if (await attacked.within(PATIENCE_MS, isSo)) return true;
    const kind = teacher.nextButton?.kind;
    const position = progressOf(attacked);
    stuckMs = position === lastPosition ? stuckMs + PATIENCE_MS : 0;
    lastPosition = position;
    if (kind !== 'stop waiting' && !(stuckMs >= STUCK_MS && (kind === 'leave behind' || kind === 'end early')))
      continue;
    await teacher.click(kind);
    attacked.tell(`the teacher clicks ‘${kind}’`);
  }
  return false;
}

const activityOf = ({ room }: AttackedRoom) => teamLabOf(room.server.roomState.lesson)!;

function progressOf(attacked: AttackedRoom): string {
  const { number, phase, step } = activityOf(attacked);
  return `round ${number} is at ‘${phase}’, step ${step}: ${attacked.room.server.roomState.result?.result ?? 'no result'}`;
}
