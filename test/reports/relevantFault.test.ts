import assert from 'node:assert/strict';
import type { Band } from '../../reports/data/bands.ts';
import { related, relevantFaultOf } from '../../reports/story/relevantFault.ts';
import type { Observation, Witness } from '../../reports/story/witness.ts';

function band(fault: string, fromNs: number, toNs: number, node: string): Band {
  const cutOff = fault === 'partition' ? [node] : [];
  return {
    fault,
    fromNs,
    toNs,
    nodes: [node],
    cutOff,
    label: '',
    shortLabel: '',
    leader: undefined,
    detail: '',
    index: 0,
  };
}

describe('the fault behind a final total that is too low', () => {
  const read = { node: 'n2', operation: { startNs: 100, endNs: 101 } } as Observation;
  const witness: Witness = {
    kind: 'sum',
    read,
    side: 'less',
    bound: 9,
    isLocal: false,
    earlier: undefined,
    isFinal: true,
  };
  const partition = band('partition', 10, 30, 'n1');

  it('is the crash of a node that was partitioned at the time', () => {
    const kill = band('kill', 20, 40, 'n1');
    const found = relevantFaultOf(witness, [partition, kill, band('kill', 50, 60, 'n2')]);
    assert.deepEqual([found?.band, found?.node, found?.when], [kill, 'n1', 'before']);
  });

  it('is not a crash that left time to replicate', () => {
    assert.equal(relevantFaultOf(witness, [partition, band('kill', 70, 80, 'n1')]), undefined);
  });
});

describe('a fault that is recorded after a read', () => {
  const operation = { startNs: 32e6, endNs: 39.1e6, outcome: 'ok', operation: { completion: { index: 5 } } };
  const read = { node: 'n1', operation } as Observation;
  const timingFrom = (fromNs: number) =>
    related({ ...band('kill', fromNs, 90e6, 'n1'), index: 6 }, 'n1', read).when;

  it('overlaps it only if rounding cannot explain that', () => {
    assert.equal(timingFrom(38.9e6), 'after');
    assert.equal(timingFrom(37e6), 'during');
  });
});
