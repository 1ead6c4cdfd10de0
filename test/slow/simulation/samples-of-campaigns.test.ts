// In this tier, each of these plays a sample of its cases: see `support/matrix.ts`.
import '../../long/simulation/same-verdicts.test.ts';
import '../../long/simulation/single-faults.test.ts';
