/** One of each kind of page, in either language. The verdicts come from the simulator and the checkers. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Gradebook, GradedTrial } from '../../harness/contract/grading.ts';
import type { Language } from '../../harness/contract/language.ts';
import { listRuns, writeRunIndex } from '../../harness/engine/runIndex.ts';
import { writeRunFolder } from '../../harness/campaign/failureFolder.ts';
import { record, shrinkSeed } from '../../harness/campaign/serve.ts';
import { simulatePlan } from '../../harness/campaign/trials/trial.ts';
import { check, renderReport } from '../../harness/index.ts';
import { renderClass } from '../../reports/grade/class.tsx';
import { renderSubmission } from '../../reports/grade/submission.tsx';
import { itemGrade, submissionGrade } from '../harness/grading/exports/grades.ts';
import { timedCampaignOf } from '../timedCampaign.ts';
import { syntheticRun } from './syntheticRun.ts';

export const pageNames = ['run', 'shrunk', 'invariant', 'check', 'index', 'class', 'submission'] as const;
export type SamplePages = Readonly<Record<(typeof pageNames)[number], string>>;

export async function samplePages(language: Language): Promise<SamplePages> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-pages-'));
  const simulated = async (bug: string, seed: number, attempts: number): Promise<string> => {
    const options = { model: 'raft', bug, set: [], timeLimit: 2 };
    const campaign = timedCampaignOf(options);
    const subject = { campaign, options, simulate: simulatePlan };
    const run = await record(subject, await shrinkSeed(subject, seed, { attempts, steps: Infinity }));
    assert.notEqual(run.trial.kind, null, `seed ${seed} no longer reveals ${bug}`);
    const folder = await writeRunFolder(campaign, options, run, { out, language });
    return readFileSync(join(folder, 'report.html'), 'utf8');
  };
  try {
    return {
      run: await simulated('ack-before-commit', 7, 0),
      shrunk: await simulated('ack-before-commit', 7, 200),
      invariant: await simulated('majority-off-by-one', 6, 50),
      index: readFileSync(writeRunIndex(out, listRuns(out), language), 'utf8'),
      check: checkPage(language),
      ...gradePages(language),
    };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

function checkPage(language: Language): string {
  const operations = [
    { process: 0, f: 'write', key: 'x', input: 1, call: 0, return: 1 },
    { process: 0, f: 'write', key: 'x', input: 2, call: 2, return: 3 },
    { process: 1, f: 'read', key: 'x', output: 1, call: 4, return: 5 },
  ];
  return renderReport(check(operations, { spec: 'register' }), { language });
}

function gradePages(language: Language): Pick<SamplePages, 'class' | 'submission'> {
  const why = { en: 'n3 returned an old value', es: 'n3 devolvió un valor antiguo' };
  const trial: GradedTrial = {
    name: 'seed 3',
    outcome: 'violated',
    repeat: 'ordeal sim .',
    seconds: 2,
    evidence: 'run',
  };
  const grade = submissionGrade('ana', [
    itemGrade('lecturas', 0, { why, trials: [trial] }),
    itemGrade('escrituras', 10),
  ]);
  const withheld = submissionGrade('bo', [
    itemGrade('lecturas', 0, { status: 'withheld', why }),
    itemGrade('escrituras', 10),
  ]);
  const book: Gradebook = {
    version: 1,
    release: '1',
    sandbox: 'bubblewrap',
    submissions: [grade, withheld],
    missing: ['Eva'],
    reconciliation: { leftOver: [], submissions: 2, ungraded: [], dropped: [] },
  };
  const run = syntheticRun({ seed: 3, operations: 400, seconds: 5, faults: true, staleRead: true });
  return {
    class: renderClass(book, language),
    submission: renderSubmission({ grade, book, language, evidence: new Map([['run', run]]) }),
  };
}
