import assert from 'node:assert/strict';
import { implies, strongest } from '../../../harness/verdict/levels.ts';
import { guarantees } from '../../../harness/contract/guarantee.ts';

describe('the lattice of guarantees', () => {
  it('is a partial order: antisymmetric and transitive', () => {
    for (const a of guarantees)
      for (const b of guarantees) {
        if (a !== b) assert(!(implies(a, b) && implies(b, a)), `${a} and ${b}`);
        for (const c of guarantees) if (implies(a, b) && implies(b, c)) assert(implies(a, c));
      }
  });

  it('has the well-known implications', () => {
    assert(implies('strict-serializable', 'linearizable'));
    assert(implies('linearizable', 'sequential'));
    assert(implies('sequential', 'cm') && implies('sequential', 'ccv'));
    assert(implies('cm', 'pram') && implies('ccv', 'cc') && implies('cc', 'read-your-writes'));
    assert(!implies('serializable', 'linearizable') && !implies('ccv', 'cm') && !implies('cc', 'pram'));
    assert(!implies('sequential', 'regular') && !implies('sequential', 'convergence'));
  });

  it('distinguishes the session and real-time variants of the isolation levels', () => {
    assert(implies('strict-serializable', 'strong-session-serializable'));
    assert(implies('strong-session-serializable', 'serializable') && implies('serializable', 'read-atomic'));
    assert(implies('strong-snapshot-isolation', 'strong-session-snapshot-isolation'));
    assert(implies('strong-session-snapshot-isolation', 'transactional-causal'));
    assert(implies('transactional-causal', 'read-atomic') && implies('read-atomic', 'read-committed'));
    assert(
      !implies('serializable', 'transactional-causal') &&
        !implies('strong-snapshot-isolation', 'serializable'),
    );
  });

  it('keeps only the strongest of the levels that held', () => {
    assert.deepEqual(strongest(['pram', 'linearizable', 'cc', 'convergence']), ['linearizable']);
    assert.deepEqual(strongest(['ccv', 'pram', 'cc']), ['ccv', 'pram']);
    assert.deepEqual(strongest([]), []);
  });
});
