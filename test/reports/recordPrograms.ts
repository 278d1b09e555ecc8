/**
 * A process that runs one directed test of each of several programs, which costs far less than a command for each. Its argument
 * is a list of jobs in JSON. Programs must not run in the tests' own process.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { closeProgram, programSubject } from '../../harness/campaign/programSubject.ts';
import { openCampaign } from '../../harness/campaign/workers.ts';
import { failingRun, type Job } from './mistakenRuns.ts';

for (const { submission, test, out } of JSON.parse(process.argv[2]!) as readonly Job[]) {
  const { options } = await openCampaign({ submission, test, isolation: 'sandbox' });
  const subject = await programSubject(options, undefined);
  const run = await failingRun({ ...subject, campaign: { ...subject.campaign, test } }, 1);
  writeFileSync(out, serialize(run));
  assert.ok(await closeProgram(), `${submission} could not be closed`);
}
process.exit(0);
