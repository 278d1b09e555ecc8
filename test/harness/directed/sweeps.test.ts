import assert from 'node:assert/strict';
import { modelNamed } from '../../../nodes/index.ts';
import { isDefinite } from '../../../harness/contract/errors.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { fieldsOf } from '../../../harness/base/json.ts';
import type { BreakpointHit } from '../../../harness/contract/breakpoint.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { directedTestNamed, faultsIn, type DirectedTest } from '../../../harness/directed/index.ts';
import { boundariesOf } from '../../../harness/directed/boundaries.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { en } from '../../../reports/story/en.ts';
import { es } from '../../../reports/story/es.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { play } from './simulated.ts';

const test = (name: string): DirectedTest => directedTestNamed(name) ?? assert.fail(name);
const model = (name: string): NodeModel => modelNamed(name) ?? assert.fail(name);
const hitsIn = (history: readonly Op[]): BreakpointHit[] =>
  history.filter(({ f }) => f === 'breakpoint').map(({ value }) => value as unknown as BreakpointHit);

/** The quorum model, except that it acknowledges a write whose second phase failed. */
const acksAfterQuery: NodeModel = {
  ...model('quorum'),
  toWireResponse: (response) => {
    const answer = model('quorum').toWireResponse(response);
    const { code } = fieldsOf(answer.body);
    return typeof code === 'number' && !isDefinite(code)
      ? { status: 200, body: { status: 'success' } }
      : answer;
  },
};

describe('a fault sweep', () => {
  it('interrupts a two-phase write after each of its messages, on a fresh key each time', () => {
    const hits = hitsIn(play(test('partition-during-write'), model('quorum')).history);
    assert.deepEqual(
      hits.filter(({ direction }) => direction === 'sent').map(({ count, name }) => `${count} ${name}`),
      ['1 read', '2 read', '3 write', '4 write'],
    );
    assert.equal(hits[0]?.name, 'version');
    assert.equal(new Set(hits.map(({ key }) => key)).size, hits.length);
  });

  it('follows the leader from round to round', () => {
    const hits = hitsIn(play(test('partition-during-write'), model('raft')).history);
    const sent = hits.filter(({ direction }) => direction === 'sent');
    assert.deepEqual([...new Set(sent.map(({ name }) => name))], ['append-entries']);
    assert(new Set(sent.map(({ node }) => node)).size > 1);
  });

  it('finds a write that is acknowledged after its first phase, and names the message', () => {
    assert.equal(play(test('no-majority'), acksAfterQuery).results.valid, true);
    const { results, history } = play(test('partition-during-write'), acksAfterQuery);
    assert.equal(results.valid, false);
    assert.match(
      explainRun(en, history, results)?.what ?? '',
      /The write was interrupted after n1 had received message number 1 \(version, from n[23]\)\.$/,
    );
    assert.match(explainRun(es, history, results)?.what ?? '', /n1 recibiera su mensaje 1 \(version/);
  });

  it('explains how messages are counted, and names a cause and the mistake in each language', () => {
    const { name, mistake } = test('partition-during-write');
    const trace = new Trace();
    const { results, history } = play(test(name), acksAfterQuery, { trace });
    const setting = { config: { test: name } as RunConfig, mistake, trace: trace.recorded() };
    const [english, spanish] = [en, es].map((language) => explainRun(language, history, results, setting));
    assert.match(
      english?.what ?? '',
      /counts the messages that n1 receives from other nodes during the write/,
    );
    assert.deepEqual(
      english?.rows.map(({ label }) => label),
      ['Test', 'Likely cause', 'Fix'],
    );
    assert.match(spanish?.rows[0]?.text ?? '', /^partition-during-write busca un programa que confirma una/);
  });

  it('does not blame read repair for a write that is acknowledged too early', () => {
    for (const name of ['read-goes-back', 'partition-during-read'])
      assert.equal(play(test(name), acksAfterQuery).results.valid, true, name);
  });

  it('distinguishes missing from asynchronous read repair, although writes query a majority first', () => {
    const verdicts = (readRepair: string): unknown[] =>
      ['read-goes-back', 'partition-during-read'].map((name) => {
        const options = { readRepair, handoff: 'off', antiEntropyInterval: 0 };
        return play(test(name), model('quorum'), { options }).results.valid;
      });
    assert.deepEqual(verdicts('off'), [false, false]);
    assert.deepEqual(verdicts('async'), [true, false]);
    assert.deepEqual(verdicts('sync'), [true, true]);
  });

  it('finds data lost by a crash during a write', () => {
    assert.equal(
      play(test('crash-during-write'), model('quorum'), { bug: 'ack-before-write' }).results.valid,
      false,
    );
  });

  it('declares the faults that it injects inside operations', () => {
    assert.deepEqual(faultsIn(test('partition-during-write')), ['partition']);
    assert.deepEqual(faultsIn(test('crash-during-write')), ['kill']);
  });

  it('spreads at most six boundaries over the messages of each direction', () => {
    const messages = [...Array<'sent'>(2).fill('sent'), ...Array<'received'>(51).fill('received')];
    assert.deepEqual(
      boundariesOf(messages.map((direction) => ({ direction }))).map(
        ({ direction, count }) => `${direction} ${count}`,
      ),
      [...[1, 11, 21, 31, 41, 51].map((count) => `received ${count}`), 'sent 1', 'sent 2'],
    );
  });

  it('covers one boundary even when its time is up, and reports the rest', () => {
    const { steps, ...rest } = test('partition-during-write');
    const hurried = steps.map((step) => ('sweep' in step ? { ...step, seconds: 0 } : step));
    const { history, warnings } = play({ ...rest, steps: hurried }, model('quorum'));
    assert.equal(hitsIn(history).length, 1);
    assert.match(warnings.map(inEnglish).join(), /\b1 of \d+ /);
  });
});
