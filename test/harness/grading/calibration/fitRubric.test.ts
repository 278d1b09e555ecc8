import assert from 'node:assert/strict';
import type { Rubric, RubricItem } from '../../../../harness/contract/grading.ts';
import { fitRubric, type FittedRubric } from '../../../../harness/grading/calibration/fitRubric.ts';
import { selectStyles } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';

const item = (id: string, fields: Partial<RubricItem>): RubricItem => ({
  id,
  title: id,
  points: 1,
  ...fields,
});

function fit(model: string, fields: Omit<Rubric, 'title'>): FittedRubric {
  const family = families.find((each) => each.model === model) ?? assert.fail(model);
  return fitRubric({ title: 'Lab', model, ...fields }, family);
}

describe("fitting a rubric to the catalogue's styles", () => {
  it('keeps every item of the built-in rubrics', () => {
    for (const family of families) {
      const rubric = loadRubric(family.model);
      const ids = ({ items }: Rubric): readonly string[] => items.map(({ id }) => id);
      assert.deepEqual(ids(fitRubric(rubric, family).rubric), ids(rubric));
    }
  });

  it("drops the teacher's commands, protocol and ports, and keeps what is asked of a program", () => {
    const { rubric, untested } = fit('raft', {
      run: ['./server'],
      client: 'adapter.ts',
      api: 'escribir',
      ports: [7001, 7002, 7003, 7004, 7005],
      state: { path: '/status', role: 'state' },
      nodes: 5,
      options: { electionTimeoutMs: 2000 },
      items: [item('majority', { tests: ['minority-of-two'] })],
    });
    const { items, ...rules } = rubric;
    const asked = { nodes: 5, options: { electionTimeoutMs: 2000 } };
    assert.deepEqual(rules, { title: 'Lab', model: 'raft', state: '/state', ...asked });
    assert.deepEqual([items[0]?.tests, untested], [['minority-of-two'], []]);
  });

  it('names what the styles do not implement, and lets no other item wait for it', () => {
    const { rubric, untested } = fit('causal', {
      items: [
        item('roams', { options: { sessions: 'roaming' }, random: {} }),
        item('strong', { guarantee: 'linearizable', random: {} }),
        item('sessions', { random: { workload: 'session' } }),
        item('counts', { tests: ['conflict', 'seen-elsewhere'], policy: { atLeast: 2 } }),
        item('mixed', { tests: ['conflict', 'seen-elsewhere'], requires: ['roams'] }),
      ],
    });
    assert.deepEqual(rubric.items, [item('mixed', { tests: ['conflict'], requires: [] })]);
    assert.deepEqual(
      untested.map((part) => `${part.item} ${part.test ?? 'wholly'}`),
      [
        'roams wholly',
        'strong wholly',
        'sessions wholly',
        'counts seen-elsewhere',
        'counts wholly',
        'mixed seen-elsewhere',
      ],
    );
  });
});

describe('selecting styles', () => {
  it('takes all, a number of different ones, or those named', () => {
    const names = (choice?: number | readonly string[]): readonly string[] =>
      selectStyles('raft', choice).styles.map(({ name }) => name);
    assert.deepEqual(names(1000), names());
    assert.equal(new Set(names(7)).size, 7);
    assert.deepEqual(names(0), []);
    assert.deepEqual(names(['sqlite', 'sqlite']), ['sqlite']);
    assert.throws(() => names(['sqllite']), /sqlite/);
  });
});
