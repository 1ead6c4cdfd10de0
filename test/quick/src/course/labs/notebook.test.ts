import { expect, test, vi } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const lab = await courseLab('the-vanished-write');

test('a classmate’s early sync doesn’t take away the choice of a captain, for which the round waits', () => {
  const [first, self] = [testNodeId(0), testNodeId(1)];
  const withdrawChoice = vi.fn();
  const choose = vi.fn(() => withdrawChoice);
  const host = { self, group: [first, self], settings: defaultSettings(lab), report() {}, choose };
  const player = lab.create(host as never);

  player.choose!(first, {}, () => {});
  player.lacks!(first, { writes: [], seen: {} }, () => {});

  expect(choose).toHaveBeenCalledOnce();
  expect(withdrawChoice).not.toHaveBeenCalled();
});
