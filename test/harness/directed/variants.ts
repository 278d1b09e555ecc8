/** Directed tests on the catalogue's Python programs, in virtual time. */
import assert from 'node:assert/strict';
import { simulateTests, type TestResult } from '../../../harness/campaign/simulateTests.ts';
import type { Edit } from '../../../harness/grading/catalogue/edits.ts';
import { families } from '../../../harness/grading/catalogue/index.ts';
import { writeVariant, type Variant } from '../../../harness/grading/catalogue/variant.ts';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';

/** The model's program with these changes: names of its styles and mistakes, and edits of the test's own. */
export function variantOf(model: string, ...changes: readonly (string | Edit)[]): Variant {
  const family = families.find((each) => each.model === model) ?? assert.fail(model);
  const named = (name: string): readonly Edit[] =>
    [...family.styles, ...family.mistakes].find((each) => each.name === name)?.edits ?? assert.fail(name);
  const edits = changes.flatMap((change) => (typeof change === 'string' ? named(change) : [change]));
  return { family, style: { name: 'changed', description: 'is changed for one test', edits } };
}

export async function playVariant(test: string, variant: Variant): Promise<TestResult> {
  const results: TestResult[] = [];
  await withTemporaryFolder('ordeal-variant-', (parent) => {
    const submission = writeVariant(variant, parent);
    return simulateTests({ submission, test, jobs: 1, shrink: false }, (result) => results.push(result));
  });
  return results[0] ?? assert.fail(test);
}
