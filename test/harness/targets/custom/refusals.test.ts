import assert from 'node:assert/strict';
import { defineTest, Refused, Rejected } from '../../../../harness/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { allAtOnce, runnerIn } from './inProcess.ts';

/** Each key has `seats` to book, where the spec has two. */
function bookings(seats: number, Full: new (why: string) => Error) {
  const booked = new Map<string, number>();
  return defineTest({
    nodes: ['http://one.invalid'],
    connect: () => null,
    operations: {
      book(_, __: null, key) {
        const count = booked.get(key) ?? 0;
        if (count === seats) throw new Full('no seat is left');
        booked.set(key, count + 1);
        return true;
      },
    },
    generate: () => ({ f: 'book' }),
    spec: {
      init: 0,
      step(count: number, _, output) {
        if (output !== 'unknown' && output.value !== count < 2) return 'inconsistent';
        return Math.min(2, count + 1);
      },
    },
  });
}

describe('a refusal in a user’s test', () => {
  const run = runnerIn(temporaryFolder());

  it('is a failure that its spec gets as false', async () => {
    const { checkers, history } = await run(bookings(2, Refused), allAtOnce);
    const refused = history.filter(({ refusal }) => refusal === 'unmet');
    assert(refused.length > 0 && refused.every(({ type }) => type === 'fail'));
    assert.equal(checkers['linearizable']!.stats['refusals'], refused.length);
    assert.deepEqual(checkers['linearizable']!.anomalies, []);
  });

  it('is quoted if it is wrong', async () => {
    const { valid, reasons } = await run(bookings(1, Refused), allAtOnce);
    assert.equal(valid, false);
    assert.match(reasons[0]!, /refused with "no seat is left"/);
  });

  it('is only assumed for a cas that returns false', async () => {
    const data = new Map<string, unknown>();
    const test = defineTest({
      nodes: ['http://one.invalid'],
      connect: () => null,
      workload: 'register',
      guarantee: 'linearizable',
      operations: {
        read: (_, { key }) => Promise.resolve(data.get(key) ?? null),
        write: (_, { key, value }) => Promise.resolve(data.set(key, value)),
        cas: () => Promise.resolve(false),
      },
    });
    const { valid, reasons } = await run(test, allAtOnce);
    assert.equal(valid, 'unknown');
    assert.match(reasons.join('\n'), /throw Refused instead of returning false/);
  });

  it('is not implied by Rejected', async () => {
    const { checkers, history } = await run(bookings(1, Rejected), allAtOnce);
    assert(history.some(({ type }) => type === 'fail'));
    assert(history.every(({ refusal }) => refusal === undefined));
    assert.deepEqual(checkers['linearizable']!.anomalies, []);
  });
});
