import assert from 'node:assert/strict';
import { contextKeysMax } from '../../../../harness/contract/apiProfile.ts';
import type { Observed } from '../../../../harness/contract/evidence.ts';
import { isWriteWithoutContext } from '../../../../harness/client/contexts.ts';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import { read, resultsOf, write, type Step } from '../../results/evidence/runs.ts';

function isAccused(steps: readonly Step[], more: Partial<Observed> = {}): boolean {
  const { checkers } = resultsOf([...steps, write(2), read({ values: [1, 2] })], {
    claim: { guarantees: ['convergence'], siblings: true, because: '' },
    observed: { ordered: {}, applied: {}, linkMessages: 1, ...more },
  });
  return checkers['only-concurrent']!.valid === false;
}

const otherKeys = (count: number): Step[] =>
  Array.from({ length: count }, (_, at) => write(1, { key: `k${at}` }));

describe('the context that a write is checked against', () => {
  it('is one that its client has not evicted', () => {
    assert(isAccused([write(1), ...otherKeys(contextKeysMax - 1)]));
    assert(!isAccused([write(1), ...otherKeys(contextKeysMax)]));
    assert(isAccused([write(1), ...otherKeys(contextKeysMax), read(1)]));
  });

  it('comes from a read if writes return none', () => {
    assert(!isAccused([write(1)], { writesLackContext: true }));
    assert(isAccused([write(1), read(1)], { writesLackContext: true }));
  });

  it('is missing from a response that has only a session token', () => {
    const action = { kind: 'write', key: 'k', value: 1 } as const;
    assert(isWriteWithoutContext(keyValueProfile, action, { session: 's' }));
    assert(!isWriteWithoutContext(keyValueProfile, action, { vector_clock: {} }));
  });
});
