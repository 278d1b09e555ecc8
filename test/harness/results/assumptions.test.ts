/** A violation that rests on an assumed refusal, in a history file, a stored run and a campaign. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { operationsProfile } from '../../../harness/client/profiles/operations.ts';
import { RefusalReader } from '../../../harness/client/refusals.ts';
import { printedMissing } from '../../../harness/contract/operationError.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('a history with an assumed refusal', () => {
  const folder = temporaryFolder();

  /** The key holds 1, a cas from `from` to 2 is refused, and a read returns `read`. */
  function rowOf(from: number, read: number, otherwise?: 'fail' | 'info', error = '412') {
    const assumed = otherwise && { refusal: 'unmet', response: { status: 412 }, otherwise };
    const events = [
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
      { process: 0, type: 'invoke', f: 'cas', value: [1, 1] },
      { process: 0, type: 'ok', f: 'cas', value: [1, 1] },
      { process: 0, type: 'invoke', f: 'cas', value: [from, 2] },
      { process: 0, type: 'fail', f: 'cas', value: [from, 2], error, refusal: 'unmet', assumed },
      { process: 0, type: 'invoke', f: 'read', value: null },
      { process: 0, type: 'ok', f: 'read', value: read },
    ];
    const file = join(folder(), 'history.jsonl');
    writeFileSync(file, events.map((event) => `${JSON.stringify({ ...event, key: 'k' })}\n`).join(''));
    return checkFile(file).row;
  }

  it('passes if the refusal was true', () => assert.equal(rowOf(3, 1, 'fail').valid, true));

  it('is unknown if the refusal was false, and keeps its counterexample', () => {
    const { valid, gaps, anomalies, guarantee } = rowOf(1, 1, 'fail');
    assert.deepEqual([valid, anomalies[0]!.kind, guarantee.violated], ['unknown', 'wrong-refusal', []]);
    const line = '"api": {"operations":{"cas":{"refusals":{"unmet":{"status":412}}}}}';
    assert.deepEqual(gaps![0]!.toState, [{ place: '', line }]);
  });

  it('is unknown if a file without its run has only a status to show for the refusal', () => {
    assert.match(rowOf(1, 1, undefined, '409 not the leader').reasons.join(), /stated or guessed/);
    assert.equal(rowOf(1, 1, undefined, 'the key holds another value').valid, false);
    assert.equal(rowOf(1, 7, undefined, '409 not the leader').valid, false);
  });

  it('is unknown if an operation took effect that only the assumption calls a failure', () => {
    assert.equal(rowOf(1, 2, 'info').valid, 'unknown');
    assert.equal(rowOf(1, 2, 'fail').valid, false);
  });

  it('is violated if that needs no assumption', () => assert.equal(rowOf(1, 7, 'info').valid, false));
});

describe("a missing key that a program's own client reports", () => {
  const folder = temporaryFolder();
  const declared = { absent: { body: { error: printedMissing } } };

  function readingOf(isPrinted: boolean, result: number | null, refusals?: Partial<typeof declared>) {
    const read = { method: 'POST', path: '/read', ...(refusals && { refusals }) } as const;
    const reader = new RefusalReader({ ...operationsProfile, operations: { read } });
    const attempt = {
      action: { kind: 'read', key: 'k' },
      response: { kind: 'answer', status: 200, body: { result }, ...(isPrinted && { isPrinted }) },
      outcome: { kind: 'ok', result },
      hasRoute: true,
    } as const;
    return { assumed: reader.assumedAbsence(attempt), denial: reader.read(attempt) };
  }
  const assumedOf = (...given: Parameters<typeof readingOf>) => readingOf(...given).assumed;

  it('is a failed read if the manifest opts out', () => {
    assert.deepEqual(readingOf(true, null, {}), { assumed: undefined, denial: {} });
    for (const kept of [readingOf(true, 1, {}), readingOf(false, null, {}), readingOf(true, null, declared)])
      assert.deepEqual(kept, { assumed: undefined, denial: undefined });
  });

  it('is assumed, unless the manifest declares it', () => {
    assert.equal(assumedOf(true, null)?.otherwise, 'fail');
    for (const stated of [assumedOf(false, null), assumedOf(true, 1), assumedOf(true, null, declared)])
      assert.equal(stated, undefined);
  });

  it('does not convict, and the output has the line that declares it', () => {
    const events = [
      { process: 0, type: 'invoke', f: 'put', value: 1 },
      { process: 0, type: 'ok', f: 'put', value: 1 },
      { process: 0, type: 'invoke', f: 'get', value: null },
      {
        process: 0,
        type: 'ok',
        f: 'get',
        value: null,
        error: printedMissing,
        assumed: assumedOf(true, null),
      },
    ];
    const file = join(folder(), 'history.jsonl');
    writeFileSync(file, events.map((event) => `${JSON.stringify({ ...event, key: 'k' })}\n`).join(''));
    const { valid, gaps } = checkFile(file).row;
    assert.equal(valid, 'unknown');
    const line = `"api": ${JSON.stringify({ operations: { read: { refusals: declared } } })}`;
    assert.deepEqual(gaps![0]!.toState, [{ place: '', line }]);
  });
});

describe('a campaign on a server that refuses a cas which matches', () => {
  const folder = temporaryFolder();

  function campaign(name: string, added: object = {}) {
    const submission = join(folder(), name);
    mkdirSync(submission);
    cpSync('test/workloads/wrongResponses/server', submission, { recursive: true });
    const file = join(submission, 'submission.json');
    const manifest = JSON.parse(readFileSync(file, 'utf8')) as { api: { operations: { cas: object } } };
    Object.assign(manifest.api.operations.cas, added);
    writeFileSync(file, JSON.stringify({ ...manifest, env: { LIE: 'cas:not-found' } }));
    const load = { faults: 'none', rate: 150, concurrency: 4, timeLimit: 1 };
    const out = join(folder(), `${name}-runs`);
    return simulate({ submission, ...load, seed: 1, seeds: 2, jobs: 1, store: true, out });
  }

  it('has no verdict, and the same runs fail once the printed line is pasted', async () => {
    const assumed = await campaign('assumed');
    assert.deepEqual([assumed.valid, assumed.seeds], ['unknown', 2]);
    const stored = assumed.firstUnknown!.folder!;
    const { gaps } = JSON.parse(readFileSync(join(stored, 'results.json'), 'utf8')) as Results;
    const { line } = gaps[0]!.toState![0]!;
    assert(assumed.firstUnknown!.reason.includes(line));
    assert.match(readFileSync(join(stored, 'report.html'), 'utf8'), /Minimal counterexample[^]*To state it/);
    const stated = await campaign('stated', JSON.parse(`{${line}}`) as object);
    assert.deepEqual([stated.valid, stated.hash], [false, assumed.hash]);

    assert.deepEqual(checkFile(stored).row.gaps![0]!.toState, gaps[0]!.toState);
    // Release 1.1.0 wrote neither of these fields.
    const without = (name: string, field: RegExp): void =>
      writeFileSync(join(stored, name), readFileSync(join(stored, name), 'utf8').replaceAll(field, ''));
    without('history.jsonl', /"assumed":.*"otherwise":"\w+"},/g);
    assert.equal(checkFile(stored).row.valid, false);
    without('recorded.json', /,\s*"marksAssumed": true/g);
    assert.deepEqual(checkFile(stored).row.gaps![0]!.toState, gaps[0]!.toState);
  }).timeout(60_000);
});
