/** Parsing sweeps, and the subjects that they produce. */
import assert from 'node:assert/strict';
import { models } from '../../../../nodes/index.ts';
import { subjectsOf, type SubjectRequest } from '../../../../harness/bench/plan/subjects.ts';
import { parseSweeps } from '../../../../harness/bench/plan/sweep.ts';

function requestOf(
  names: string,
  sweeps: readonly string[],
  more: Partial<SubjectRequest> = {},
): SubjectRequest {
  const chosen = names.split(',').flatMap((name) => models.filter((model) => model.name === name));
  const sweep = { sweeps: parseSweeps(sweeps), nodes: null, whyNot: () => null };
  return { models: chosen, others: models, set: [], ...sweep, ...more };
}

const namesOf = (request: SubjectRequest): readonly string[] =>
  subjectsOf(request).subjects.map(({ name }) => name);

describe('a sweep', () => {
  it('combines all values, the last option changing fastest', () => {
    assert.deepEqual(namesOf(requestOf('quorum', ['r=1..2', 'w=3,1'])), [
      'quorum r=1 w=3',
      'quorum r=1 w=1',
      'quorum r=2 w=3',
      'quorum r=2 w=1',
    ]);
  });

  it('accepts an earlier option as a bound, even one derived from the cluster size', () => {
    assert.deepEqual(
      namesOf(requestOf('quorum', ['n=1,2', 'r=1..n', 'w=n'])),
      ['n=1 r=1 w=1', 'n=2 r=1 w=2', 'n=2 r=2 w=2'].map((rest) => `quorum ${rest}`),
    );
    assert.equal(namesOf(requestOf('quorum', ['r=1..n', 'w=1..n'])).length, 9);
    assert.equal(namesOf(requestOf('quorum', ['nodes=3,5', 'r=1..n'])).length, 8);
  });

  it('resolves equivalent values and removes duplicates', () => {
    assert.deepEqual(namesOf(requestOf('quorum', ['r=0..2'])), ['quorum r=2', 'quorum r=1']);
  });

  it('makes the cluster as large as n needs, unless its size is given', () => {
    const { subjects } = subjectsOf(requestOf('quorum', ['n=3,5']));
    assert.deepEqual(
      subjects.map(({ nodes, options, swept }) => ({ nodes, options, swept })),
      [3, 5].map((n) => ({ nodes: n, options: { n }, swept: { n } })),
    );
    const fixed = subjectsOf(requestOf('quorum', ['n=3,5'], { nodes: 4 }));
    assert.deepEqual(
      fixed.subjects.map(({ nodes }) => nodes),
      [4],
    );
    assert.match(fixed.skipped[0]?.why ?? '', /n is 5, but the cluster has only 4 nodes/);
  });

  it('skips invalid combinations, and fails if none remain', () => {
    const { subjects, skipped } = subjectsOf(requestOf('quorum', ['r=2,4']));
    assert.deepEqual([subjects.length, skipped.length], [1, 1]);
    assert.match(skipped[0]?.why ?? '', /r is 4, but a key has 3 replicas/);
    assert.throws(() => subjectsOf(requestOf('quorum', ['r=4'])), /quorum r=4: r is 4/);
    assert.throws(
      () => subjectsOf(requestOf('crdt', [], { whyNot: () => 'it has no registers' })),
      /crdt: it has no registers/,
    );
  });

  it('applies only to the models that have the option', () => {
    assert.deepEqual(namesOf(requestOf('raft,quorum', ['reads=read-index,lease'], { set: ['w=3'] })), [
      'raft reads=read-index',
      'raft reads=lease',
      'quorum',
    ]);
  });

  it('gives compared models the same cluster size, and a single model its default', () => {
    const sizes = (names: string): readonly number[] =>
      subjectsOf(requestOf(names, [])).subjects.map(({ nodes }) => nodes);
    assert.deepEqual([sizes('raft'), sizes('raft,quorum')], [[5], [3, 3]]);
  });

  const rejections: readonly (readonly [string, readonly string[], RegExp])[] = [
    ['quorum', ['r'], /not of the form option=values/],
    ['quorum', ['r=1,,2'], /an extra comma/],
    ['quorum', ['r=1-3'], /with two dots: r=1\.\.3/],
    ['quorum', ['r=1...n'], /with two dots: r=1\.\.n/],
    ['quorum', ['r=1..n,w=1..n'], /names two options. Give the second one its own flag: --sweep w=1\.\.n/],
    ['quorum', ['r=3..1'], /is an empty range. Put the smaller number first: r=1\.\.3/],
    ['quorum', ['r=1..'], /is missing a bound. Example: r=1\.\.3/],
    ['quorum', ['reads=lease'], /no option 'reads'\. It is an option of raft.*: add --model raft/],
    ['quorum', ['r=1', 'r=2'], /given twice/],
    ['quorum', ['r=1..m'], /has the bound 'm'.*Did you mean|has the bound 'm'/],
    ['quorum', ['r=1..w', 'w=1,2'], /refers to w, which is swept later/],
    ['quorum', ['handof=on'], /no option 'handof'. Did you mean 'handoff'\?/],
    ['quorum', ['r=lots'], /option "r" must be a number/],
    ['quorum', ['r=1..1000'], /the limit is 100/],
    ['quorum', ['nodes=26'], /from 1 to 25/],
    ['raft', ['reads=leese'], /option "reads" must be one of/],
  ];
  for (const [model, sweeps, why] of rejections)
    it(`rejects --sweep ${sweeps.join(' --sweep ')} for ${model}`, () => {
      assert.throws(() => subjectsOf(requestOf(model, sweeps)), why);
    });

  it('rejects an option that is also fixed', () => {
    assert.throws(() => subjectsOf(requestOf('quorum', ['r=1'], { set: ['r=2'] })), /swept and fixed/);
    assert.throws(() => subjectsOf(requestOf('quorum', ['nodes=3'], { nodes: 3 })), /swept and fixed/);
  });
});
