import { expect, test } from 'vitest';
import slowServer from '#src/course/labs/slow-server/lab.ts';
import { longRunAt } from '#src/course/labs/slow-server/long-run.ts';
import { meanOf } from '#src/lesson/lab-kit/lab.ts';

test.for([...slowServer.settings.load.values])(
  'at a load of %f, the long run that a class sees is as long as theory says',
  (load) => {
    const lengths = longRunAt(load).map(([, length]) => length);
    expect(meanOf(lengths)).toBeCloseTo(load / (1 - load), 0);
  },
);
