/** The recorded marks, without a grading. test/long/marks.ts measures them again. */
import assert from 'node:assert/strict';
import { sumOf, type Rubric, type SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { measuredMarkOf } from '../../../../harness/grading/calibration/measuredMark.ts';
import { misrankingOf } from '../../../../harness/grading/calibration/ranking.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { unitNames } from '../../../../harness/grading/units/index.ts';
import { catalogueMarks } from '../catalogue/marks.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';
import { expectationOf, programsOf, type Expectation } from './knownMistakes.ts';

/** Their rows still have a range. */
const unmeasured: readonly string[] = [
  'storage-node never-replicates',
  'storage-node stops-at-minimum',
  'storage-node sends-once',
  'storage-node catches-up-on-write',
  'storage-node counts-silence',
  'storage-node counts-refusal',
  'storage-node counts-living',
  'storage-node follower-takes-writes',
  'storage-node logs-refused-write',
  'storage-node leader-takes-replicas',
  'storage-node refuses-logged-write',
  'storage-node catches-up-late',
  'storage-node one-for-each-heartbeat',
  'storage-node gives-up',
  'election stale-leader-cached',
  'election no-election-restriction',
  'election votes-twice',
  'election never-elects',
  'election second-leads-first',
  'election never-reads-leader',
  'election waits-for-next-write',
  'election follower-does-not-save',
  'election leader-does-not-save',
  'election last-term-wins',
  'election ignores-previous-term',
  'election only-leader-reads',
  'causal never-loads',
  'causal ignores-causes',
  'causal last-arrival-wins',
  'causal no-tie-break',
  'causal wall-clock',
  'causal ranks-as-text',
  'causal history-capped',
  'causal journal-capped',
  'crdt never-loads',
  'crdt merge-adds',
  'crdt sends-once',
  'crdt shares-as-text',
  'crdt share-wraps',
  'crdt journal-capped',
  'eventual never-loads',
  'eventual last-arrival-wins',
  'eventual no-tie-break',
  'eventual wall-clock',
  'eventual sends-once',
  'eventual needs-a-peer',
  'eventual versions-as-text',
  'eventual version-wraps',
  'eventual journal-capped',
  'leader-follower never-loads',
  'leader-follower leader-reads-locally',
  'leader-follower acknowledges-at-once',
  'leader-follower compares-before-the-log',
  'leader-follower needs-all',
  'leader-follower keeps-own-log',
  'leader-follower longest-log-wins',
  'leader-follower followers-forget',
  'leader-follower never-fails-over',
  'leader-follower catch-up-capped',
  'leader-follower journal-capped',
  'quorum never-loads',
  'quorum last-arrival-wins',
  'quorum no-tie-break',
  'quorum reads-locally',
  'quorum no-write-back',
  'quorum never-repairs',
  'quorum version-from-own-copy',
  'quorum one-version-twice',
  'quorum greatest-value-wins',
  'quorum ignores-failures',
  'quorum needs-all',
  'quorum versions-as-text',
  'quorum version-wraps',
  'quorum journal-capped',
  'raft never-loads',
  'raft leader-reads-locally',
  'raft acknowledges-at-once',
  'raft compares-before-the-log',
  'raft needs-all',
  'raft votes-twice',
  'raft vote-in-memory',
  'raft counts-late-votes',
  'raft compares-terms-only',
  'raft longer-log-wins',
  'raft fixed-leader',
  'raft follows-old-leader',
  'raft commits-old-terms',
  'raft keeps-conflicts',
  'raft truncates-always',
  'raft truncates-in-memory',
  'raft catch-up-capped',
  'raft snapshot-loses-keys',
  'raft journal-capped',
];

function recordedGrade({ name, measured }: Expectation, rubric: Rubric): SubmissionGrade {
  const items = rubric.items.map(({ id, points: max }) => {
    const lost = measured!.loses[id] ?? 0;
    assert(lost <= max, `${name} loses more than the points of ${id}`);
    return itemGrade(id, max - lost, { max, status: lost === 0 ? 'passed' : 'failed' });
  });
  return { ...submissionGrade(name, items), score: sumOf(items, 'points') };
}

function itHasOneMarkEach(group: string, rubric: Rubric, mistakes: readonly Expectation[]): void {
  it('has one mark for each mistake, which adds up and includes the items that it contradicts', () => {
    for (const mistake of mistakes) {
      const { name, losses = { must: [], may: [] }, measured } = mistake;
      assert.equal(measured === undefined, unmeasured.includes(`${group} ${name}`), `the mark of ${name}`);
      if (measured === undefined) continue;
      assert.deepEqual(losses.may, [], `${name} has both a mark and a range`);
      assert.deepEqual(measuredMarkOf(recordedGrade(mistake, rubric)), measured, name);
      assert.notDeepEqual(measured.loses, {}, `${name} loses nothing`);
      for (const id of losses.must) assert(id in measured.loses, `${name} keeps ${id}`);
    }
  });
}

for (const unit of unitNames)
  describe(`the unit ${unit}`, () => {
    const rubric = loadRubric(unit);
    const programs = programsOf(unit, rubric).filter(({ name }) => name !== 'solution');

    it('has a mistake for each item but the first', () => {
      const lost = programs.flatMap(({ losses }) => losses?.must ?? []);
      assert.deepEqual(new Set(lost), new Set(rubric.items.slice(1).map(({ id }) => id)));
    });

    itHasOneMarkEach(unit, rubric, programs);

    it('has marks that rank the work, and a starter that runs', () => {
      const starter = recordedGrade(
        programs.find(({ name }) => name === 'starter')!,
        rubric,
      );
      assert(starter.score > 0);
      for (const program of programs.filter(({ measured }) => measured !== undefined))
        assert.equal(misrankingOf(program, recordedGrade(program, rubric), starter), undefined, program.name);
    });
  });

for (const family of families)
  describe(`the catalogue's family ${family.model}`, () => {
    it('has no row without a mistake', () => {
      const names = family.mistakes.map(({ name }) => name);
      assert.deepEqual(Object.keys(catalogueMarks[family.model]!).sort(), names.sort());
    });

    const mistakes = family.mistakes.map((mistake) => expectationOf(family, mistake));
    itHasOneMarkEach(family.model, loadRubric(family.model), mistakes);
  });
