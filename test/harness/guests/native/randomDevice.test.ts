import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { needs } from '../../../programs.ts';
import { simulated, type Program } from '../python/running.ts';
import { missingFor, withBuilt } from './running.ts';

const source = String.raw`
  #include <cstdio>
  #include <random>
  int main() {
    std::random_device device;
    for (int count = 0; count < 3; count++) printf("%u\n", device());
  }`;

async function assertSeeded(program: Program): Promise<void> {
  const [one, again, other] = (await simulated(program, [1, 1, 2])).map(({ stdout }) => stdout);
  assert.equal(new Set(one!.trim().split('\n')).size, 3);
  assert.equal(again, one);
  assert.notEqual(other, one);
}

describe('std::random_device', function () {
  this.timeout(120_000);

  it('follows the seed, in a library, after exec and in a static executable', async function () {
    needs(this, await missingFor('main.cpp'));
    await withBuilt('main.cpp', source, async (program) => {
      await assertSeeded(program);
      execFileSync('c++', ['-static-libstdc++', '-o', 'static', 'main.cpp'], { cwd: program.folder });
      await assertSeeded({ ...program, command: ['./static'] });
      await assertSeeded({ ...program, command: ['sh', '-c', 'exec ./static'] });
    });
  });
});
