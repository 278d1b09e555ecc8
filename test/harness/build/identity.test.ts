import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { codeIdentity, sourceHash } from '../../../harness/build/identity.ts';
import { readGradebook } from '../../../harness/grading/exports/gradeFolder.ts';
import { mergeGradebooks } from '../../../harness/grading/scoring/gradebook.ts';

const sources = { 'nodes/a.ts': 'a\n', 'harness/b/c.py': 'c\n', 'workloads/d.ts': '', 'reports/e.tsx': '' };

function hashWith(changes: Record<string, string>) {
  const root = mkdtempSync(join(tmpdir(), 'ordeal-identity-'));
  try {
    for (const [path, text] of Object.entries({ ...sources, ...changes })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    return sourceHash(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

describe('the identity of the code', () => {
  for (const path of ['nodes/a.ts', 'harness/b/c.py', 'harness/watch.c', 'harness/rubric.yaml'])
    it(`changes with ${path}`, () => assert.notEqual(hashWith({ [path]: 'b\n' }), hashWith({})));

  it('ignores the location, line endings, the manual and leftovers', () => {
    const harmless = {
      'nodes/a.ts': 'a\r\n',
      'nodes/._a.ts': '',
      'harness/docs/a.md': '',
      'harness/b/__pycache__/c.pyc': '',
      'harness/node_modules/a/index.js': '',
    };
    assert.equal(hashWith(harmless), hashWith({}));
  });

  it('lets gradebooks without a hash merge with each other, but not with those of this code', () => {
    const earlier = readGradebook('test/harness/grading/released/custom')!;
    const other = { ...earlier, submissions: [{ ...earlier.submissions[0]!, name: 'other' }] };
    assert.equal(mergeGradebooks([earlier, other]).submissions.length, 2);
    assert.throws(
      () => mergeGradebooks([earlier, { ...other, release: codeIdentity() }]),
      /different releases \(0\.1\.0, [\d.]+\+[0-9a-f]{12}\)/,
    );
  });
});
