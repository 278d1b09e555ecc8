/** `bench --system`: a database in namespaces, with its own quorum settings. */
import assert from 'node:assert/strict';
import type { BenchResults } from '../../../harness/contract/bench.ts';
import { runCommand } from '../../command.ts';
import { itFurther } from '../../depth.ts';
import { needsNamespaces } from '../../harness/runtime/netns/needsNamespaces.ts';
import { missingProgram, needs } from '../../programs.ts';
import { temporaryFolder } from '../folder.ts';

describe('a benchmark of a database', function () {
  this.timeout(900_000);
  const folder = temporaryFolder();

  it('measures a setting in namespaces, and does not recommend one that loses writes', async function () {
    needs(this, missingProgram('redis-sentinel'));
    needsNamespaces(this);
    const flags = ['--set', 'wait=0', '--guarantee', 'no-lost-writes', '--seed', '1', '--json'];
    const { stdout, stderr } = await runCommand(['bench', '--system', 'redis', ...flags, '--out', folder()]);
    const { subjects, answers } = JSON.parse(stdout) as BenchResults;
    const { loads, capacity, lostWrites } = subjects[0]!.real!;
    assert.ok(loads[0]!.write.count > 0 && capacity!.perSecond > 0, stderr);
    assert.ok(lostWrites!.lost! > 0, JSON.stringify(lostWrites));
    assert.equal(answers[0]?.subject, null);
  });

  itFurther('shows that WAIT costs a round trip, and that Redis loses writes without it', async function () {
    needs(this, missingProgram('redis-sentinel'));
    needsNamespaces(this);
    const flags = ['--latency', '10ms', '--guarantee', 'none', '--seed', '1', '--json', '--out', folder()];
    const { code, stdout, stderr } = await runCommand(['bench', '--system', 'redis', ...flags]);
    assert.equal(code, 0, stderr);
    const { subjects, answers } = JSON.parse(stdout) as BenchResults;
    const [without, one] = subjects.map(({ real }) => real!);
    assert.deepEqual(
      subjects.map(({ real }) => Math.sign(real!.lostWrites!.lost!)),
      [1, 0, 0],
    );
    assert.ok(without!.loads[0]!.write.response.at.p50! < 20 && one!.loads[0]!.write.response.at.p50! > 20);
    assert.equal(answers[0]?.subject, 'redis wait=1');
  });
});
