import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { TestVerdicts } from '../../../harness/cli/testVerdicts.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';

function told(all: readonly Validity[], count = all.length) {
  const verdicts = new TestVerdicts('en');
  const texts = all.map((valid, at) =>
    verdicts.add({ name: `t${at}`, valid, details: ['detail'], reason: 'why\nmore', command: 'npm run sim' }),
  );
  const { text, exitCode } = verdicts.overall(count);
  return { lines: stripVTControlCharacters([...texts, text].join('\n')).split('\n'), exitCode };
}

describe('the verdicts of directed tests', () => {
  it('tell the first failure in full, each other in one line, and each warning once', () => {
    assert.deepEqual(told([true, true, false, false, 'unknown']), {
      lines: [
        '✓ t0 passed',
        '  detail',
        '✓ t1 passed',
        '✗ t2 failed',
        '  detail',
        '✗ t3 failed: why. To repeat it: npm run sim',
        '? t4 has no verdict: why. To repeat it: npm run sim',
        '✗ 2 of 5 tests failed; no verdict in 1 of 5 tests',
      ],
      exitCode: 1,
    });
  });

  it('are a pass only if every test ended and passed', () => {
    const ends = [told([true, true]), told([true, 'unknown']), told([true], 2)];
    assert.deepEqual(
      ends.map(({ lines, exitCode }) => [lines.at(-1), exitCode]),
      [
        ['✓ 2 of 2 tests passed', 0],
        ['? no verdict in 1 of 2 tests', 2],
        ['? stopped after 1 of 2 tests', 130],
      ],
    );
  });
});
