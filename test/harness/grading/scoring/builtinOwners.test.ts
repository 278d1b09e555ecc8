import assert from 'node:assert/strict';
import { isShownBy } from '../../../../harness/directed/directedTest.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { findingsOf } from '../../../../harness/grading/scoring/owners.ts';
import { itDeeper } from '../../../depth.ts';
import { symptoms as anomalies, type Result } from './examinations.ts';
import { allRecords, gradesFrom, paperOf } from './marked.ts';

describe('each built-in rubric', () => {
  for (const [model, rubric] of Object.entries(rubrics))
    itDeeper(`takes points for whatever goes wrong in a test: ${model}`, (isDeep) => {
      const paper = paperOf(rubric);
      const violations = anomalies.map((symptom): Result => ({ outcome: 'violated', symptoms: [symptom] }));
      const failures: readonly Result[] = [...violations, { outcome: 'vacuous', isUnavailable: true }];
      // CI tries the first test of each item.
      for (const test of rubric.items.flatMap(({ tests = [] }) => (isDeep ? tests : tests.slice(0, 1))))
        for (const result of failures.flatMap((one): Result[] => [one, { ...one, meetsOwnChecks: true }])) {
          const grades = gradesFrom(
            paper,
            allRecords(paper, ({ name }) => (name === test ? result : undefined)),
          );
          assert.ok(
            grades.some(({ points, max }) => points < max),
            `${JSON.stringify(result)} in ${test}`,
          );
        }
    });

  for (const [model, rubric] of Object.entries(rubrics))
    it(`has an owner for every symptom: ${model}`, () => {
      const all = rubric.items.flatMap(({ tests = [] }) => tests).map((name) => directedTestNamed(name)!);
      const paper = paperOf(rubric);
      for (const symptom of anomalies) {
        // The mistake also shows in the tests that own it. Where there is one copy, replicas that differ give stale reads.
        const mistake = symptom === 'diverged' && model === 'raft' ? 'stale-read' : symptom;
        const proofs = all.filter(({ owns }) => owns === mistake).map(({ name }) => name);
        for (const { id, tests = [], random } of rubric.items) {
          const test = tests.find((name) => !isShownBy(directedTestNamed(name)!, symptom));
          if (test === undefined || random !== undefined || tests.some((name) => proofs.includes(name)))
            continue;
          const records = allRecords(paper, ({ name }) => {
            if (name === test) return { outcome: 'violated', symptoms: [symptom] };
            return proofs.includes(name) ? { outcome: 'violated', symptoms: [mistake] } : undefined;
          });
          const { owners } = findingsOf(paper, records).find(({ record }) => record.name === test)!;
          assert.equal(owners.length, 1, `${symptom} in ${test} of ${id}`);
        }
      }
    });
});
