import { simulateTests } from '../../../../harness/campaign/simulateTests.ts';

/**
 * The kind of failure that one simulated directed test finds in a submission, if any. Unlike a grading, this measures no
 * pace and stores no evidence.
 */
export async function failureIn(submission: string, test: string): Promise<string | undefined> {
  let kind: string | undefined;
  await simulateTests({ submission, test, jobs: 1 }, ({ failures }) => {
    kind = failures[0]?.kind ?? undefined;
  });
  return kind;
}
