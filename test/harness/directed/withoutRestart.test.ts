/** The tests that kill a single node, on programs that are not durable. */
import assert from 'node:assert/strict';
import { above } from '../../../harness/grading/catalogue/edits.ts';
import { missingProgram, needs } from '../../programs.ts';
import { playVariant, variantOf } from './variants.ts';

const startsOnce = above('if __name__', 'import sys', 'open(sys.argv[4] + "/started", "x").close()');

describe('a program that cannot be restarted', function () {
  this.timeout(120_000);

  for (const [title, test, durable, mistakes, valid] of [
    ['passes follower-down', 'follower-down', false, [], true],
    ['passes leader-down', 'leader-down', false, [], true],
    ['fails if it claims to be durable', 'follower-down', true, [], false],
    ['fails if it needs every node', 'follower-down', false, ['needs-all'], false],
  ] as const)
    it(title, async function () {
      needs(this, missingProgram('python3'));
      const { family, style } = variantOf('raft', startsOnce, ...mistakes);
      const result = await playVariant(test, { family, style: { ...style!, manifest: { durable } } });
      assert.equal(result.valid, valid);
    });
});
