/** The node program with the law model, for tests that need a separate process. */
import { runNode } from '../../../nodes/host/program.ts';
import { createLawProbe } from './lawModel.ts';

await runNode(process.argv.slice(2), [createLawProbe().model as never]);
