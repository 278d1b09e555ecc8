import assert from 'node:assert/strict';
import { matchRoster } from '../../../../harness/grading/exports/matchRoster.ts';
import { readRoster } from '../../../../harness/grading/exports/roster.ts';
import { SubmissionNames } from '../../../../harness/grading/exports/submissionNames.ts';
import { sortedByName } from '../../../../harness/grading/scoring/gradebook.ts';
import { shareOf } from '../../../../harness/grading/scoring/shards.ts';

const named = (names: readonly string[]) => names.map((name) => ({ name }));

describe('the names of submissions', () => {
  it('are in the order of a dictionary, with numbers by their value', () => {
    const sorted = named(['ana', 'Íñigo', 'María', 'Nuria', 'Ñata', 'Team 2', 'Team 04', 'Team 10', 'Zoe']);
    assert.deepEqual(sortedByName(sorted.toReversed()), sorted);
  });

  it('are split into the same shards as in earlier releases', () => {
    assert.deepEqual(shareOf(named(['ana', 'Íñigo', 'Zoe']), { number: 2, of: 3 }), named(['ana']));
  });

  for (const [name, all, found] of [
    ['Team 4', ['Team 04', 'Team 40', 'Team 104'], 'Team 04'],
    ['team004', ['Team 4'], 'Team 4'],
    ['Team 4', ['team-04_31_assignsubmission_file'], 'team-04_31_assignsubmission_file'],
    ['Team 4', ['Team 04', 'Team 4'], 'Team 4'],
    ['Team 4', ['Team 04', 'Team 004'], 'several'],
    ['Team 1', ['Team 10', 'Team 100'], 'none'],
    ['ana1', ['ana01'], 'none'],
    ['ana.ruiz1', ['ana.ruiz01'], 'none'],
    ['ana.1@uni.edu', ['ana.01@uni.edu'], 'none'],
    ['inigo', ['Íñigo'], 'Íñigo'],
  ] as const)
    it(`give ${found} for ${name} among ${all.join(', ')}`, () => {
      const match = new SubmissionNames(named(all)).find(name);
      assert.equal('submission' in match ? match.submission : match.kind, found);
    });

  it("match a roster's groups without their leading zeros", () => {
    const roster = readRoster('Name,Group,Grade\nAna Ruiz,Team 4,\nBo Lee,Team 40,\n', 'class.csv');
    const { unmatched, missing } = matchRoster(roster, named(['team-04']));
    assert.deepEqual([unmatched, missing], [[], ['Bo Lee']]);
  });
});
