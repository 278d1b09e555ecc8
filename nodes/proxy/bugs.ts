/** Planted bugs for `--bug NAME`. Each overrides rules from rules.ts. */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import type { WireRequest } from '../../harness/contract/wire.ts';
import { correctRules, type Rules } from './rules.ts';

function withoutId({ method, path, body }: WireRequest): WireRequest {
  return { method, path, ...(body !== undefined && { body }) };
}

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'retries-unsafe',
    mistake: 'a proxy drops the Request-Id when it retries a write whose outcome is unknown (proxy=on)',
    revealedBy:
      'the linearizable check fails when a response is lost and the write is applied twice (append workload)',
    options: { proxy: 'on' },
    needs: { options: { proxy: ['on'] } },
    rules: { toForward: withoutId, mayResend: () => true },
  },
  {
    name: 'definite-error-after-send',
    mistake: 'a proxy reports a write that timed out as failed, although it may take effect (proxy=on)',
    revealedBy: 'the linearizable check fails when a leader is partitioned or dies with the write in its log',
    options: { proxy: 'on' },
    needs: { options: { proxy: ['on'] } },
    rules: { mayResend: () => false, errorOfWrite: () => 'temporarily-unavailable' },
  },
  {
    name: 'stale-leader-cached',
    mistake: 'a proxy keeps using the old leader after a new one is elected (proxy=on)',
    revealedBy: 'the latest-leader check fails when leaders change',
    options: { proxy: 'on' },
    needs: { options: { proxy: ['on'], failover: ['highest-log'] } },
    rules: { supersedes: (_reported, known) => known === null },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('proxy', correctRules, bugs);
