import assert from 'node:assert/strict';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { defaultConfig as config } from '../run/defaultConfig.ts';

describe('the repro command of a run', () => {
  const model = {
    nodesDefault: 5,
    workloads: ['register', 'append'],
    survives: () => ['partitions', 'crashes', 'pauses'] as const,
    options: [
      {
        name: 'reads',
        meaning: '',
        type: 'choice' as const,
        choices: ['read-index', 'leader'],
        default: 'read-index',
      },
    ],
  };

  it('omits default values', () => {
    assert.equal(reproLine(config, model), 'npm run jepsen -- --model raft --seed 42');
  });

  it('derives the defaults from the faults that the model survives and from the workload', () => {
    const fragile = {
      ...model,
      survives: () => ['pauses'] as const,
      defaultsFor: () => ({ reads: 'leader' }),
    };
    const usual = { ...config, faults: ['pause'], options: { reads: 'leader' } };
    assert.equal(reproLine(usual, fragile), 'npm run jepsen -- --model raft --seed 42');
    assert.equal(
      reproLine(config, fragile),
      'npm run jepsen -- --model raft --faults partition,kill,pause --set reads=read-index --seed 42',
    );
  });

  it('includes every other value, quoted for a shell', () => {
    const other: RunConfig = {
      ...config,
      workload: 'append',
      nodes: 3,
      concurrency: 4,
      rate: null,
      timeLimitSeconds: 12.5,
      faults: [],
      faultIntervalSeconds: 1,
      options: { reads: 'leader', note: "it's odd" },
      guarantee: 'linearizable',
      bug: 'ack-before-commit',
    };
    assert.equal(
      reproLine(other, model),
      'npm run jepsen -- --model raft --workload append --nodes 3 --concurrency 4 --rate 0 --time-limit 12.5 --faults none ' +
        "--fault-interval 1 --set reads=leader --set 'note=it'\\''s odd' --guarantee linearizable --bug ack-before-commit --seed 42",
    );
  });
});
