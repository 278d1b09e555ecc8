/** A cluster that never formed is said to be that, and no other is. */
import assert from 'node:assert/strict';
import type { Json } from '../../harness/base/json.ts';
import { stallKind } from '../../harness/contract/results.ts';
import { en } from '../../reports/story/en.ts';
import { es } from '../../reports/story/es.ts';
import { explainRun } from '../../reports/story/explanation.ts';
import { parseDrawing } from '../harness/checkers/notation.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';
import { syntheticRun } from './syntheticRun.ts';

const neverFormed = /^The cluster never formed/;
const submission = { folder: 'store', manifest: { run: ['node'] } };
const config = { submission, model: 'raft', nodes: 2 };
const gossip = { ...config, model: 'eventual' };

function sent(from: string, to: string, atS: number, message: Json) {
  return { from, to, sentNs: atS * 1e9, timeNs: atS * 1e9, fate: 'arrived', message } as const;
}

const refusedJoin = [
  sent('n2', 'n1', 0, { type: 'POST /join' }),
  sent('n1', 'n2', 0, { type: 'HTTP 500', request: 'POST /join' }),
];
const earlyMiss = `
  p0@n1  |- x: write 23 -|
  p1@n2                    |- x: read -> null -|
`;

/** The last read starts after nine seconds. */
function withLastRead(value: string, scenario: Scenario = {}) {
  const drawing = `${earlyMiss}p2@n2${' '.repeat(90)}|- x: read -> ${value} -|`;
  return explain(drawing, { model: 'raft', config, ...scenario });
}

describe('a node that took no part', () => {
  it('is named first, with what to change and without a cause', () => {
    const { headline, what, rows } = withLastRead('null', { bands: [band('partition', 'n1', 6, 7)] });
    assert.match(headline, neverFormed);
    assert.match(
      what,
      /^Before any fault, n2 took no part.* Not linearizable: stale read on "x"\. n2 returned null/,
    );
    assert.deepEqual(
      rows.map(({ label }) => label),
      ['Fix'],
    );
    assert.match(rows[0].text, / to ordeal init --start, /);
    assert.match(withLastRead('null', { language: es }).headline, /^El clúster nunca se formó/);
  });

  const lookalikes: readonly (readonly [string, string, Scenario])[] = [
    ['only lags', '23', {}],
    ['was cut off from the start', 'null', { bands: [band('partition', 'n2', 0.1, 7)] }],
    ['may have lost the write in a crash', 'null', { bands: [band('kill', 'n2', 6, 7)] }],
    ['got a message', 'null', { bands: [band('pause', 'n1', 6, 7)], messages: [sent('n1', 'n2', 3, {})] }],
    [
      'was cut off when its exchange was due',
      'null',
      { config: gossip, bands: [band('partition', 'n2', 5, 12)] },
    ],
    ['belongs to a reference model', 'null', { config: { model: 'raft', nodes: 2 } }],
  ];
  for (const [name, value, scenario] of lookalikes)
    it(`is not one that ${name}`, () =>
      assert.doesNotMatch(withLastRead(value, scenario).headline, neverFormed));

  it('is not one whose first exchange comes late, unless a restart came before', () => {
    const headlineAfter = (fault: string) =>
      withLastRead('null', {
        config: gossip,
        bands: [band(fault, 'n2', 6, 6.5)],
        messages: [sent('n1', 'n2', 10.5, {})],
      }).headline;
    assert.doesNotMatch(headlineAfter('pause'), neverFormed);
    assert.match(headlineAfter('kill'), neverFormed);
  });

  it('is recognised in a short simulated Raft, unless a peer has contacted it', () => {
    const headlineWith = (messages: NonNullable<Scenario['messages']>) =>
      explain(earlyMiss, { model: 'raft', config, messages }).headline;
    assert.match(headlineWith(refusedJoin), neverFormed);
    assert.doesNotMatch(
      headlineWith([...refusedJoin, sent('n1', 'n2', 0, { type: 'POST /vote' })]),
      neverFormed,
    );
  });

  it('is recognised despite a crash, if the log shows that nothing reached it', () => {
    const scenario = {
      config: { ...config, model: 'quorum' },
      bands: [band('kill', 'n2', 6, 7)],
      messages: refusedJoin,
    };
    assert.match(withLastRead('null', scenario).headline, neverFormed);
  });

  it('explains a stall', () => {
    const run = syntheticRun({ seed: 1, operations: 0, seconds: 1, faults: false, staleRead: false });
    const { history } = parseDrawing('p0@n1  |- x: write 23 -|');
    const internalFailure = {
      kind: stallKind,
      node: null,
      timeNs: 60e9,
      explanation: 'no write succeeded at n2',
    };
    const results = { ...run.results, valid: false, checkers: {}, internalFailure };
    const explainWith = (messages: NonNullable<Scenario['messages']>) =>
      explainRun(en, history, results, { config: { ...run.config, ...config }, trace: { messages } });
    assert.match(
      explainWith(refusedJoin)!.what,
      /n2 took no part.* The system stalled\. No write succeeded at n2\.$/,
    );
    assert.equal(explainWith([sent('n1', 'n2', 1, {})])?.headline, 'The system stalled');
  });
});
