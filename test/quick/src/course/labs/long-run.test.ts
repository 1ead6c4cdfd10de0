import { expect, test } from 'vitest';
import { longRunAt } from '#src/course/labs/slow-server/long-run.ts';
import { meanOf } from '#src/lesson/lab-kit/measure.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const slowServer = await courseLab('slow-server');

test.for([...slowServer.settings['load']!.values])(
  'at a load of %f, the long run that a class sees is as long as theory says',
  (load) => {
    const lengths = longRunAt(load).map(([, length]) => length);
    expect(meanOf(lengths)).toBeCloseTo(load / (1 - load), 0);
  },
);
