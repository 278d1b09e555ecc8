/** What tests tell their lane besides their results. Under plain mocha, nobody listens. */
import { channel } from 'node:diagnostics_channel';

/** Carries the title of each test that only `npm run test:long` runs. */
export const longTests = channel('ordeal.test.long');

/** Says that a test needs more than Node, whether or not this machine has it. */
export const prerequisites = channel('ordeal.test.prerequisites');
