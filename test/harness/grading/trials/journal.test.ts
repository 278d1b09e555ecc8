import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { GradedTrial, TrialOutcome } from '../../../../harness/contract/grading.ts';
import { Journal } from '../../../../harness/grading/trials/journal.ts';

describe('the grading journal', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-journal-'));
  const file = join(folder, 'journal.jsonl');
  const keep = (
    journal: Journal,
    key: string,
    outcome: TrialOutcome,
    more: Partial<GradedTrial> = {},
  ): void => {
    const trial = { name: 't', outcome, repeat: '', seconds: 1, ...more };
    journal.append({ key, submission: 's', item: 'i', trial });
  };
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('recovers conclusive trials, even after a truncated line', () => {
    const first = new Journal(file);
    keep(first, 'a', 'held');
    keep(first, 'b', 'violated');
    keep(first, 'c', 'disturbed');
    first.close();
    appendFileSync(file, '{"key": "d", "tri');
    const second = new Journal(file);
    const outcomes = ['a', 'b', 'c', 'd'].map((key) => second.lookup('s', key)?.outcome);
    assert.deepEqual(outcomes, ['held', 'violated', undefined, undefined]);
    keep(second, 'd', 'held');
    second.close();
  });

  it('never reuses a failed build or start, which a missing package may have caused', () => {
    const kinds = ['build', 'start', 'api'] as const;
    const first = new Journal(file);
    for (const kind of kinds) keep(first, kind, 'broken', { problem: { kind, explanation: '' } });
    first.close();
    const second = new Journal(file);
    assert.deepEqual(
      kinds.map((kind) => second.lookup('s', kind)?.outcome),
      [undefined, undefined, 'broken'],
    );
    second.close();
  });

  it('reruns failed trials with rerunFailed, except proven violations', () => {
    const first = new Journal(file);
    keep(first, 'e', 'broken');
    keep(first, 'f', 'violated', { isLate: true });
    first.close();
    const second = new Journal(file, { rerunFailed: true });
    const outcomes = ['a', 'b', 'e', 'f'].map((key) => second.lookup('s', key)?.outcome);
    assert.deepEqual(outcomes, ['held', 'violated', undefined, undefined]);
    second.close();
  });

  it('keeps the latest run of a trial, wherever its line is', () => {
    const first = new Journal(file);
    for (const outcome of ['vacuous', 'disturbed', 'held'] as const) keep(first, 'g', outcome);
    first.close();
    const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
    writeFileSync(file, `${lines.toReversed().join('\n')}\n`);
    const second = new Journal(file);
    assert.equal(second.lookup('s', 'g')?.outcome, 'held');
    second.close();
  });

  it("gives each student's own trials back from the journal of an earlier release", () => {
    const lines = [
      ['ana', 'vacuous'],
      ['ana', 'held'],
      ['bo', 'violated'],
    ].map(([submission, outcome]) =>
      JSON.stringify({
        key: 'k',
        submission,
        item: 'i',
        trial: { name: 't', outcome, repeat: '', seconds: 1 },
      }),
    );
    writeFileSync(file, `${lines.join('\n')}\n`);
    const journal = new Journal(file);
    const outcomes = ['ana', 'bo', 'cy'].map((name) => journal.lookup(name, 'k')?.outcome);
    assert.deepEqual(outcomes, ['held', 'violated', undefined]);
    journal.close();
  });
});
