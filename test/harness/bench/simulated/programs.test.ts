/** A user's program in virtual time, beside the reference model. */
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withProgramNetwork } from '../../../../harness/bench/plan/defaults.ts';
import { runBench } from '../../../../harness/bench/runBench.ts';
import { outcomeText } from '../../../../harness/cli/bench/outcome.ts';
import type { BenchResults } from '../../../../harness/contract/bench.ts';
import { ProgramError } from '../../../../harness/contract/exit.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { itLong } from '../../../depth.ts';
import { textOfPage } from '../../../english.ts';
import { missingProgram, needs } from '../../../programs.ts';
import * as made from '../plan/measured.ts';

const unit = 'harness/grading/units/read-write-quorums';

/** Lets the example store answer a peer's read that comes as a POST. */
const postedRead = `            if self.path.startswith("/read_request/"):
                self.rfile.read(int(self.headers["Content-Length"]))
                return self.do_GET()
`;

describe('the default network of a benchmark', () => {
  const ofModels = { sim: true, set: [], sweep: [], seed: 1 };
  const ofProgram = { ...ofModels, submission: 'program' };
  const measuredOn = (name: string): Pick<BenchResults, 'network'> => ({ network: networkNamed(name) });

  it('changes only for a program', async () => {
    assert.equal((await withProgramNetwork(ofProgram, undefined)).latency, 'exponential:2ms');
    assert.equal(
      (await withProgramNetwork({ ...ofProgram, sim: false }, undefined)).latency,
      'exponential:2ms',
    );
    for (const config of [ofModels, { ...ofProgram, latency: 'lnkd-disk' }])
      assert.deepEqual(await withProgramNetwork(config, undefined), config);
  });

  it('stays that of the reference models if the baseline was measured on it', async () => {
    assert.equal((await withProgramNetwork(ofProgram, measuredOn('lnkd-disk'))).latency, 'lnkd-disk');
    assert.equal((await withProgramNetwork(ofProgram, measuredOn('lan'))).latency, 'exponential:2ms');
  });

  it('is said to have no slower writes for a program', () => {
    const model = made.subject('store', { real: made.measured() });
    const program = { ...model, isRealProgram: true } as const;
    const said = (subject: typeof model, network: string): string =>
      outcomeText({ ...made.results(subject), ...measuredOn(network) }, []).replace(/\s+/g, ' ');
    assert.match(said(program, 'lnkd-disk'), /none got the longer delay that writes have on lnkd-disk/);
    assert.doesNotMatch(said(program, 'exponential:2ms') + said(model, 'lnkd-disk'), /longer delay/);
  });
});

describe('a benchmark of a program in virtual time', function () {
  this.timeout(300_000);
  let [out, submission] = ['', ''];
  beforeEach(function () {
    needs(this, missingProgram('python3'));
    out = mkdtempSync(join(tmpdir(), 'ordeal-bench-program-'));
    submission = join(out, 'program');
    for (const part of ['starter', 'solution']) cpSync(join(unit, part), submission, { recursive: true });
  });
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  it('shows that the unit’s solution responds at its quorum, as the reference does', async () => {
    const flags = { sim: true, set: ['r=1'], sweep: ['w=1,3'], seed: 1 };
    const { results, folder, error, assessment } = await runBench({ ...flags, submission, out });
    assert.deepEqual([error, assessment.exitCode, schemaProblems('bench', results)], [null, 0, []]);
    const [one, all] = results.subjects.map(({ sim }) => sim!);
    const [fast, slow] = [one!, all!].map(({ loads }) => loads[0]!.write.response.meanMs!);
    assert(3 * fast! < slow! && 2 * one!.reference!.writeMs! < all!.reference!.writeMs!);
    assert(one!.staleness!.fresh[0]!.fresh < 0.7 && one!.reference!.fresh < 0.7);
    assert.deepEqual([all!.staleness!.fresh[0]!.fresh, all!.reference!.fresh], [1, 1]);
    assert.deepEqual([one!.capacity, all!.capacity], [null, null]);
    assert.deepEqual(results.requirements, { guarantee: 'regular' });
    assert.match(
      outcomeText(results, []),
      /^w=3 .* 100 % fresh \(100 %\)$[^]*does not measure a program’s CPU time/m,
    );
    assert.match(textOfPage(join(folder, 'bench.html')), /Your program beside the reference/);

    // The program replicates with POST, and waits as long for that as the reference does.
    assert(
      Math.abs(slow! / all!.reference!.writeMs! - 1) < 0.15,
      `${slow} ms, not ${all!.reference!.writeMs}`,
    );
    assert.match(results.repro, /--latency exponential:2ms/);
  });

  itLong('gives a read the same latency whether the nodes ask each other with GET or with POST', async () => {
    rmSync(submission, { recursive: true });
    cpSync('test/submissions/quorum-python', submission, { recursive: true });
    const flags = { sim: true, set: ['r=2', 'w=2'], latency: 'lnkd-disk', seed: 1, submission, out };
    const withGet = await runBench(flags);
    const file = join(submission, 'register.py');
    const source = readFileSync(file, 'utf8')
      .replace('ask(needed, "GET", path)', 'ask(needed, "POST", path, {"key": key})')
      .replace('def do_POST(self):\n', `$&${postedRead}`);
    assert.doesNotMatch(source, /"GET"/);
    writeFileSync(file, source);
    const withPost = await runBench(flags);

    const [get, post] = [withGet, withPost].map(({ results }) => results.subjects[0]!.sim!);
    assert.equal(post!.loads[0]!.all.errors, 0);
    assert.equal(post!.loads[0]!.read.response.meanMs, get!.loads[0]!.read.response.meanMs);
    assert.equal(post!.reference, undefined);
  });

  it('measures a counter by its own operations', async () => {
    rmSync(submission, { recursive: true });
    for (const part of ['starter', 'solution'])
      cpSync(join(unit, '../g-counter', part), submission, { recursive: true });
    const { results, assessment } = await runBench({ sim: true, seed: 1, submission, out });
    const { loads, staleness } = results.subjects[0]!.sim!;
    const { isCustom, read, write, all } = loads[0]!;
    assert.deepEqual([assessment.exitCode, isCustom, staleness, all.errors], [0, true, null, 0]);
    assert(read.count > 0 && write.count > 0);
  });

  it('gives up on sizes with which no write succeeds', async () => {
    const file = join(submission, 'node.py');
    writeFileSync(file, readFileSync(file, 'utf8').replace('args.write_quorum) - 1', 'args.write_quorum)'));
    const { error } = await runBench({ sim: true, set: ['w=3'], submission, out });
    assert.match(error?.message ?? '', /only 0 of 16 initial writes were acknowledged/);
  });

  it('reports a program that crashes under load', async () => {
    const file = join(submission, 'node.py');
    const crash =
      'def client_write(request):\n    if args.write_quorum == 3:\n        __import__("os")._exit(7)\n';
    writeFileSync(file, readFileSync(file, 'utf8').replace('def client_write(request):\n', crash));
    const { error } = await runBench({ sim: true, set: ['w=3'], submission, out });
    assert(error instanceof ProgramError, String(error));
    assert.match(error.message, /the program failed under load: n\d exited with code 7/);
  });

  it('reports a program that does not start, and measures nothing', async () => {
    writeFileSync(join(submission, 'node.py'), 'raise SystemExit("no quorum here")\n');
    const { results, error } = await runBench({ sim: true, set: ['r=1'], submission, out });
    assert(error instanceof ProgramError, String(error));
    assert.match(results.problem?.explanation ?? '', /no quorum here/);
    assert(results.subjects.every(({ sim }) => sim === undefined));
  });
});
