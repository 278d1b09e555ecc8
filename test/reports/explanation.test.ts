import assert from 'node:assert/strict';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Band } from '../../reports/data/bands.ts';
import { minimalWindowOf } from '../../reports/data/violationWindow.ts';
import { es } from '../../reports/story/es.ts';
import { band, brief, explain, lostCopy, type Scenario } from './explainDrawing.ts';

const eventual = { model: 'eventual', level: 'convergence' } as const;
const missedWrite = `
  p0@n5  |- x: write 2 -|
  p1@n3                             |- x: read -> null -|
`;
const overwritten = `
  p0@n1  |- x: write 1 -|  |- x: write 2 -|
  p1@n3                                      |- x: read -> 1 -|
`;
const forgotten = missedWrite.replace(/n[35]/g, 'n1');

describe('the explanation of a stale read', () => {
  const deposed = { model: 'raft', bands: [band('partition', 'n3', 0, 9, 'n3')] };

  it('has a headline, what happened, a likely cause and a fix', () => {
    const { headline, what, rows } = explain(missedWrite, deposed);
    assert.equal(headline, 'Not linearizable: stale read on "x"');
    assert.equal(
      what,
      'n3 returned null after n5 had acknowledged write 2. n3 was partitioned from the majority.',
    );
    assert.deepEqual(rows, [
      { label: 'Likely cause', text: 'a deposed leader answered a read' },
      {
        label: 'Fix',
        text: 'check that a majority confirms the leader for each read (ReadIndex), or that its lease ends in time',
      },
    ]);
  });

  it('is also given in Spanish', () => {
    const { headline, what, rows } = explain(missedWrite, { ...deposed, language: es });
    assert.equal(headline, 'No cumple la linealizabilidad: lectura obsoleta en "x"');
    assert.equal(
      what,
      'n3 devolvió null cuando n5 ya había confirmado la escritura de 2. n3 estaba aislado de la mayoría.',
    );
    assert.deepEqual(rows[0], {
      label: 'Causa probable',
      text: 'un líder ya reemplazado atendió una lectura',
    });
    assert.equal(
      explain(forgotten, { language: es, bands: [band('kill', 'n1', 2.5, 3)] }).what,
      'n1 devolvió null cuando ya había confirmado la escritura de 2. n1 cayó y se reinició 400 ms antes de la lectura.',
    );
  });

  it("names the operations of any other anomaly in Spanish, and quotes the checker's proof", () => {
    const twice = `
      p0@n1  |- x: cas [1,2] -|
      p1@n2                      |- x: cas [1,3] -|
    `;
    assert.equal(
      explain(twice, { language: es }).what,
      'El resultado de «cas 1 → 3» en n2 es incompatible con «cas 1 → 2» en n1. As the checker says.',
    );
    assert.equal(
      explain(twice.replaceAll(/@n\d/g, '   '), { language: es }).what,
      'El resultado de «cas 1 → 3» es incompatible con «cas 1 → 2». As the checker says.',
    );
  });

  it('adapts the advice to the model', () => {
    const fixFor = (model: string): string | undefined =>
      explain(missedWrite, { model, bands: [band('partition', 'n3', 3, 9, 'n5')] }).rows[1]?.text;
    assert.match(fixFor('raft') ?? '', /ReadIndex/);
    assert.match(fixFor('leader-follower') ?? '', /reads go to the current leader/);
    assert.match(fixFor('quorum') ?? '', /R replicas/);
    assert.doesNotMatch(fixFor('a program') ?? 'leader', /leader|replicas/);
  });

  it('tells the user of a database what it promises, and offers no fix', () => {
    const system = { version: '7', promise: 'its manual says so' };
    const { rows } = explain(missedWrite, { ...deposed, model: 'redis', system });
    assert.deepEqual(
      rows.map(({ label }) => label),
      ['Likely cause', 'Promised by the database'],
    );
    assert.match(rows[1]?.text ?? '', /^yes \(its manual says so\)/);
  });

  it('names the write that the checker names, not a later one', () => {
    const drawing = `
      p0@n1  |- x: write 2 -|  |- x: write 3 -|
      p1@n3                                      |- x: read -> null -|
    `;
    assert.equal(
      explain(drawing, { proof: [0, 2] }).what,
      'n3 returned null after n1 had acknowledged write 2.',
    );
    assert.equal(
      minimalWindowOf(explain(drawing, { proof: [0, 2], minimal: [0, 2] }).found)?.shown.length,
      2,
    );
    assert.equal(minimalWindowOf(explain(drawing, { proof: [0, 2], minimal: [1, 2] }).found), undefined);
  });

  it('takes no value from another key of a causal proof, and suggests no majority for a causal store', () => {
    const drawing = `
      p0@n2  |- x: write 7 -|  |- y: write 45 -|
      p1@n3                                       |- y: read -> 45 -|  |- x: read -> null -|
    `;
    const { what, cause, rows } = explain(drawing, {
      kind: 'WriteCOInitRead',
      level: 'ccv',
      model: 'causal',
    });
    assert.equal(
      what,
      'n3 returned null after n2 had acknowledged write 7, which causally precedes the read.',
    );
    assert.equal(cause, 'missing-dependency');
    assert.doesNotMatch(JSON.stringify(rows), /majority/);
  });

  it('calls a value stale only if it was in place before the newer one', () => {
    const concurrent = `
      p0@n1  |- x: write 2 -|
      p1@n2        |- x: write 1 -|
      p2@n3                          |- x: read -> 1 -|
    `;
    assert.deepEqual(brief(concurrent), ['As the checker says.', undefined]);
  });

  it('blames a missing write-back only in a quorum store, and only if the write was still pending', () => {
    const drawing = (end: string): string => `
      p0@n1  |- x: write 1 -|  |- x: write 2 ${end}
      p1@n2                                      |- x: read -> 2 -|
      p2@n3                                                           |- x: read -> 1 -|
    `;
    const proof = [2, 3];
    assert.deepEqual(brief(drawing('-?'), { proof }), [
      'n3 returned 1 after n2 had returned the newer value 2.',
      'no-write-back',
    ]);
    assert.equal(explain(drawing('-?'), { proof, model: 'raft' }).cause, undefined);
    assert.equal(
      explain(drawing('-|'), { proof, messages: lostCopy('n1', 'n3', 2, 3) }).cause,
      'lagging-read',
    );
  });

  it('gives no cause if the write may have been either late or overwritten', () => {
    assert.deepEqual(brief(overwritten), ['n3 returned 1 after n1 had acknowledged write 2.', undefined]);
    assert.equal(explain(missedWrite, { messages: lostCopy('n5', 'n3', 2) }).cause, 'lagging-read');
    assert.equal(explain(missedWrite).cause, undefined, 'the read may have passed over a reply');
  });

  it('blames the write if its node was cut off', () => {
    assert.deepEqual(brief(missedWrite, { bands: [band('partition', 'n5', 0, 2.6)] }), [
      'n3 returned null after n5 had acknowledged write 2. n5 was partitioned from the majority during write 2.',
      'minority-write',
    ]);
  });

  it('does not place a write inside a fault that ended as the write started', () => {
    const [write] = explain(missedWrite).found.offending;
    assert.ok(write);
    const healed = { ...band('partition', 'n5', 0, 0), toNs: write.startNs };
    assert.equal(explain(missedWrite, { bands: [healed] }).found.diagnosis.fault?.when, 'before');
  });

  it('names a restart of the node, even if the request was sent while it was down', () => {
    const what = 'n1 returned null after it had acknowledged write 2. n1 was killed and restarted';
    const killed = (toS: number): Scenario => ({ bands: [band('kill', 'n1', 2.5, toS)] });
    assert.deepEqual(brief(forgotten, killed(3)), [`${what} 400 ms before the read.`, 'volatile-state']);
    assert.equal(explain(forgotten, killed(4)).what, `${what} 1.4 s before the read.`);
  });

  it('names the field for data in memory, unless durability is a stated demand', () => {
    const fixOf = (fields: object, rules?: object): string => {
      const manifest = { name: 'kv', model: 'quorum', run: [], ...fields };
      const config = { submission: { folder: '/kv', manifest, ...(rules && { rules }) } };
      return explain(forgotten, { bands: [band('kill', 'n1', 2.5, 3)], config }).rows[1]!.text;
    };
    assert.match(fixOf({}), /set "durable": false/);
    assert.doesNotMatch(fixOf({ durable: true }) + fixOf({}, { nodes: 3 }), /"durable"/);
  });

  it('names no fault that hit another node, or ended before the write', () => {
    for (const unrelated of [
      band('partition', 'n2', 0, 9),
      band('pause', 'n2', 3, 9),
      band('kill', 'n3', 0, 0.5),
    ])
      assert.equal(explain(missedWrite, { bands: [unrelated] }).found.diagnosis.fault, undefined);
  });

  it('blames a restarted writer in a quorum store only if isolated nodes reject requests', () => {
    const drawing = (isolated: string): string => `
      p0@n1  |- x: write 1 -|  |- x: write 2 -|
      p1@n2  |- x: read -> 1 -| ${`|- x: read ${isolated}  `.repeat(5).padEnd(120)}|- x: read -> 1 -|
    `;
    const scenario = {
      proof: [2, 8],
      messages: lostCopy('n1', 'n3', 2, 3).map((copy) => ({ ...copy, fate: 'arrived' as const })),
      bands: [band('partition', 'n2', 2.5, 13), band('kill', 'n1', 13.1, 13.5)],
    };
    assert.equal(explain(drawing('-x'), scenario).cause, 'volatile-state');
    assert.equal(explain(drawing('-> 1 -|'), scenario).cause, undefined);
  });

  describe('at a node that only ever returned null', () => {
    const reads = '|- x: read -> null -|  '.repeat(20);
    const drawing = (seen: string): string =>
      `p0@n1  |- x: write 1 -|  |- x: read -> ${seen} -|\np1@n3  ${' '.repeat(50)}${reads}`;
    const proof = [0, 21];

    it('blames replication', () =>
      assert.equal(
        explain(drawing('1'), { proof, messages: lostCopy('n1', 'n2', 1) }).cause,
        'no-replication',
      ));

    it('blames the request format if no node ever returned a value', () => {
      const scenario = { ...eventual, kind: 'lost-write', proof };
      assert.equal(explain(drawing('null'), scenario).cause, 'reads-find-nothing');
    });

    it('does not blame replication if the node was cut off during those reads', () => {
      const bands = [band('partition', 'n3', 0, 99, 'n3')];
      assert.equal(explain(drawing('1'), { proof, bands, model: 'raft' }).cause, 'deposed-leader');
    });
  });
});

describe('the explanation of a lost write', () => {
  const kind = 'lost-write';
  /** Shows that write 2 was stored. */
  const message = { type: 'POST /copy', body: { key: 'x', value: 2 } };
  const messages = [{ from: 'n1', to: 'n2', sentNs: 3e9, timeNs: 3e9, fate: 'dropped', message } as const];

  it('names the fault next to the write, not a later one next to the final read', () => {
    const drawing = `
      p0@n1  |- x: add 28 -|
      p1@n3  ${' '.repeat(110)}|- x: read -> [1,2] -|
    `;
    const bands = [band('partition', 'n1', 2.116, 5, 'n1'), band('partition', 'n3', 10, 11.5, 'n3')];
    const { headline, what, cause } = explain(drawing, {
      kind,
      bands,
      level: 'no-lost-writes',
      model: 'leader-follower',
    });
    assert.equal(headline, 'Violates write retention: lost write on "x"');
    assert.equal(
      what,
      'n3 did not return 28 in the final read, although n1 had acknowledged add 28. n1 was partitioned from the majority 16 ms after add 28.',
    );
    assert.equal(cause, 'lost-in-failover');
    assert.equal(
      minimalWindowOf(explain(drawing, { kind }).found)?.shown.length,
      2,
      'the diagram shows both',
    );
  });

  it('blames volatile state only if the writer crashed after the write', () => {
    const causeOf = (node: string, fromS: number): string | undefined =>
      explain(overwritten, { ...eventual, kind, messages, bands: [band('kill', node, fromS, fromS + 0.1)] })
        .cause;
    const emptied = overwritten.replace('read -> 1', 'read -> null');
    const scenario = { ...eventual, kind, messages, proof: [1, 2], bands: [band('kill', 'n1', 4.2, 4.3)] };
    assert.equal(explain(emptied, scenario).cause, 'volatile-state');
    assert.equal(causeOf('n1', 4.2), undefined, 'the older value may have won a conflict');
    assert.equal(causeOf('n1', 0.1), 'older-wins');
    assert.equal(causeOf('n3', 4.2), undefined);
  });

  it('does not expect a majority from an eventually consistent store', () => {
    const bands = [band('partition', 'n1', 0, 4.2)];
    assert.equal(explain(overwritten, { kind, bands }).cause, 'minority-write');
    assert.equal(explain(overwritten, { ...eventual, kind, messages, bands }).cause, 'older-wins');
  });

  it('blames the clock only if it was skewed at a writer', () => {
    const causeOf = (node: string): string | undefined =>
      explain(`${overwritten}p2@n3  ${' '.repeat(18)}|- y: read -> 5 -|\np3@n1  |- y: write 5 -|`, {
        ...eventual,
        kind,
        messages,
        config: { bug: 'any', options: { timestamps: 'wall' } },
        bands: [band('clock', node, 0, 2.4)],
      }).cause;
    assert.equal(causeOf('n1'), 'wall-clock');
    assert.equal(causeOf('n2'), 'older-wins');
  });

  it('suggests tombstones if a deleted value comes back', () => {
    const drawing = 'p0@n1  |- x: write 1 -|  |- x: delete -|  |- x: read -> null -|  |- x: read -> 1 -|';
    assert.equal(
      explain(drawing, { ...eventual, kind: 'resurrected', proof: [0, 1, 3] }).cause,
      'no-tombstone',
    );
  });
});

describe('the crash behind a missing value', () => {
  const powerLoss = (node: string, fromS: number): Band => ({
    ...band('disk', node, fromS, fromS + 0.1),
    unsynced: [node],
  });

  it('is a power loss that destroyed data, not a node that was down during the write', () => {
    const down = band('disk', 'n3', 0, 2.5);
    const { headline, what, cause } = explain(missedWrite, { bands: [down, powerLoss('n5', 2.6)] });
    assert.equal(headline, 'Not linearizable: stale read on "x", after n5 lost power');
    assert.match(what, /\. n5 lost power and its unsynced data \d+ ms after write 2\.$/);
    assert.equal(cause, undefined, 'other nodes may have had it');
    const traced = { bands: [down, powerLoss('n5', 2.6)], messages: lostCopy('n5', 'n3', 2) };
    assert.equal(explain(missedWrite, traced).cause, 'unsynced-write');
    const harmless = explain(missedWrite, { bands: [down, band('disk', 'n5', 2.6, 2.7)] });
    assert.deepEqual([harmless.headline, harmless.cause], ['Not linearizable: stale read on "x"', undefined]);
    assert.equal(explain(missedWrite, { bands: [powerLoss('n2', 2.6)] }).cause, undefined);
  });

  it('is not named if the value also went unread through many partitions', () => {
    const cuts = [2.75, 2.8, 2.85, 2.9].map((fromS) => band('partition', 'n1', fromS, fromS + 0.02));
    const { headline, cause } = explain(missedWrite, { bands: [powerLoss('n5', 2.6), ...cuts] });
    assert.deepEqual([headline, cause], ['Not linearizable: stale read on "x"', undefined]);
  });

  describe('of a database', () => {
    const blamed = (first: string, last: string, fromS: number): readonly unknown[] => {
      const drawing = `p0@n2  |- x: add 1 -|  |- x: add 2 -|  |- x: read -> ${first.padEnd(5)} -|${' '.repeat(20)}|- x: read -> ${last} -|`;
      const system = { version: null, promise: '' };
      const bands = [band('kill', 'n2', fromS, fromS + 0.05)];
      const { found, cause } = explain(drawing, {
        kind: 'lost',
        level: 'no-lost-writes',
        proof: [1, 3],
        system,
        bands,
      });
      return [found.diagnosis.fault?.band.fault, cause];
    };

    it('falls between the last read that had the value and the first that lacked it', () => {
      assert.deepEqual(blamed('[1,2]', '[]', 7), ['kill', 'volatile-state']);
      assert.deepEqual(blamed('[1]', '[]', 7), [undefined, undefined]);
    });

    it('is no cause if older data survived it', () =>
      assert.deepEqual(blamed('[1,2]', '[1]', 7), ['kill', undefined]));
  });
});

describe('an explanation', () => {
  it('says so if the links carried no message, whatever the faults', () => {
    const causeWith = (passed: number): string | undefined =>
      explain(missedWrite, {
        bands: [band('partition', 'n3', 0, 9)],
        probes: { 'messages-passed': passed, 'messages-held': 0 },
      }).cause;
    assert.deepEqual([causeWith(0), causeWith(1)], ['no-messages', 'local-read']);
  });

  it('blames silence only once a periodic exchange was due', () => {
    const causeIn = (drawing: string): string | undefined =>
      explain(drawing, {
        model: 'eventual',
        level: 'convergence',
        messages: [],
        probes: { 'messages-passed': 0 },
      }).cause;
    const later = missedWrite.replace('p1@n3', `p1@n3${' '.repeat(40)}`);
    assert.deepEqual([causeIn(missedWrite), causeIn(later)], ['lagging-read', 'no-messages']);
  });

  it('says that a program skips its read quorum only if that needs a majority', () => {
    const submission = { folder: '.', manifest: { name: 'a', model: 'quorum', run: ['./node'] } };
    const causeWith = (r: number, w: number): string | undefined =>
      explain(missedWrite, {
        bands: [band('partition', 'n3', 0, 9)],
        config: { model: 'quorum', submission, options: { n: 5, r, w } },
      }).cause;
    assert.deepEqual(
      [causeWith(3, 3), causeWith(1, 5), causeWith(1, 4)],
      ['local-read', undefined, 'small-quorums'],
    );
  });

  it("adds the nodes' roles, or the ids that their programs were given", () => {
    const whatWith = (config: Partial<RunConfig>): string => explain(missedWrite, { config }).what;
    const started = (...flags: readonly string[]): string =>
      whatWith({
        submission: { folder: '.', manifest: { name: 'a', model: 'quorum', run: ['./node', ...flags] } },
      });
    const roles = { store: ['n3'], app: ['n5'] };
    assert.equal(
      whatWith({
        system: { given: 'test.js', version: null, claim: { guarantees: [], because: '' }, roles },
      }),
      'n3 (store) returned null after n5 (app) had acknowledged write 2.',
    );
    assert.match(started('--id', '{index}'), /^n3 \(id 2\) returned null after n5 \(id 4\) had/);
    assert.match(started('--name=node_{id}'), /^n3 \(node_3\) returned/);
    assert.match(started('--id', '{id}', '--data', 'file-{index}'), /^n3 returned null after n5 had/);
  });

  it('lists the steps of a directed test, in each language', () => {
    const scenario = { config: { test: 'stale-read' }, bands: [band('partition', 'n3', 0, 3)] };
    assert.deepEqual(explain(missedWrite, scenario).rows[0], {
      label: 'Test',
      text: 'stale-read. Its steps: cut off n3; write 2 at n5; reconnect n3; read → null at n3',
    });
    assert.match(
      explain(missedWrite, { ...scenario, language: es }).rows[0]?.text ?? '',
      /^stale-read\. Sus pasos: aislar n3; «.* 2» en n5; reconectar n3; /,
    );
  });

  it('lists the operations on other keys that a causal violation needs', () => {
    const drawing = `
      p0@n2  |- x: write 7 -|  |- y: write 45 -|
      p1@n3                                       |- y: read -> 45 -|  |- x: read -> null -|
    `;
    const config = { test: 'effect-before-cause' };
    const { rows } = explain(drawing, { kind: 'WriteCOInitRead', level: 'ccv', model: 'causal', config });
    assert.match(rows[0].text, /write 45 on key "y" at n2; read → 45 on key "y" at n3; read → null at n3$/);
  });

  it('lists a refusal during a fault, although the same read follows it', () => {
    const drawing = `
      p0@n5  |- write 2 -|
      p1@n3                |- read -x                          |- read -> null -|
    `;
    const { rows } = explain(drawing, {
      config: { test: 'stale-read' },
      bands: [band('partition', 'n3', 0, 4)],
      proof: [0, 2],
    });
    assert.match(rows[0].text, /write 2 at n5; read[^;→]* at n3[^;]*; reconnect n3; read → null at n3/);
  });

  it('lists an update of another key if it is all that happened during a fault', () => {
    const drawing = `
      p0@n5  |- y: write 7 -|          |- x: write 2 -|
      p1@n3                                              |- x: read -> null -|
    `;
    const stepsWith = (toSeconds: number) =>
      explain(drawing, {
        config: { test: 'stale-read' },
        bands: [band('partition', 'n3', 0, toSeconds)],
        proof: [1, 2],
      }).rows[0].text;
    assert.match(stepsWith(2.6), /cut off n3; write 7 on key "y" at n5; reconnect n3; write 2 at n5; read/);
    assert.doesNotMatch(stepsWith(5), /write 7/);
  });
});

describe('the explanation of replicas that diverge', () => {
  const scenario = { ...eventual, kind: 'diverged' };
  const traced = { ...scenario, messages: [...lostCopy('n1', 'n2', 1), ...lostCopy('n2', 'n1', 2)] };
  const bands = [band('partition', 'n2', 0, 2.5)];

  it('marks the read that lacks the value, whichever came last', () => {
    const drawing = `
      p0@n1  |- x: write 1 -|      |- x: read -> 1 -|
      p1@n2                     |- x: read -> null -|
    `;
    const { what, cause, marked } = explain(drawing, { ...scenario, bands });
    assert.equal(
      what,
      'In the final reads, n2 returned null and n1 returned 1. n2 was partitioned from the majority during write 1.',
    );
    assert.deepEqual([cause, marked], [undefined, 'n2']);
    assert.equal(explain(drawing, { ...traced, bands }).cause, 'no-retransmission');
    assert.equal(explain(drawing, traced).cause, 'no-replication');
    assert.equal(explain(drawing, { ...traced, bands, model: 'raft' }).cause, undefined, 'logs may conflict');
  });

  it('follows the later of two writes, even if a fault was active during the earlier one', () => {
    const drawing = `
      p0@n3  |- x: write 8 -|                                           |- x: read -> 8 -|
      p1@n1                          |- x: write 9 -|  |- x: read -> 9 -|
    `;
    const paused = { ...scenario, bands: [band('pause', 'n1', 0, 1.5)] };
    const { what, marked } = explain(drawing, paused);
    assert.deepEqual([what, marked], ['In the final reads, n3 returned 8 and n1 returned 9.', 'n3']);
    const overlapping = drawing.replace(/( {12})( +\|- x: write 9 -\|)/, '$2$1');
    assert.match(explain(overlapping, paused).what, /n1 was paused during write 8/);
  });

  it('does not name a partition that affected no message', () => {
    const drawing = `
      p0@n1  |- x: write 1 -|      |- x: read -> 1 -|
      p1@n2                     |- x: read -> null -|
    `;
    const withResets = (count: number): ReturnType<typeof brief> =>
      brief(drawing, { ...scenario, bands, probes: { 'messages-passed': 9, 'connections-reset': count } });
    assert.deepEqual(withResets(0), ['In the final reads, n2 returned null and n1 returned 1.', undefined]);
    assert.match(withResets(1)[0], /n2 was partitioned/);
    const refusing = bands.map((one) => ({ ...one, refuses: true as const }));
    const probes = { 'messages-passed': 9, 'connections-reset': 0 };
    assert.match(brief(drawing, { ...scenario, bands: refusing, probes })[0], /n2 was partitioned/);
  });

  it('lists the elements that a node lacks', () => {
    const drawing = `
      p0@n1  |- x: add 1 -|  |- x: read -> [1,2,3,4,5,6] -|
      p1@n2                    |- x: read -> [2,3] -|
    `;
    const { what, cause } = explain(drawing, { ...traced, bands });
    assert.match(what, /^In the final reads, n2 was missing 1, 4, 5 and 6, which n1 returned\./);
    assert.equal(cause, 'no-retransmission');
  });

  describe('on concurrent writes', () => {
    const conflict = (other: string): string => `
      p0@n1  |- x: write 1 -|                      |- x: read -> 1 -|
      p1@n2  |- x: write 2 -|                      |- x: read -> 2 -|
      p2@n1  |- y: write 3 -|
      p3@n2                                                             |- y: read -> ${other} -|
    `;
    const proof = [3, 4];
    /** Both copies arrive, in a format that is not understood. */
    const messages = traced.messages.map((copy, at) => ({
      ...copy,
      fate: 'arrived' as const,
      message: { body: `SET x ${at + 1}` },
    }));

    it('blames a missing retransmission, not the tie-break, if the writes fell into a partition', () =>
      assert.equal(explain(conflict('null'), { ...traced, proof, bands }).cause, 'no-retransmission'));

    it('gives no cause if other writes did get across that partition', () =>
      assert.equal(explain(conflict('3'), { ...traced, proof, bands }).cause, undefined));

    it('treats a pause like a partition', () => {
      const paused = { ...traced, proof, bands: [band('pause', 'n2', 0, 2.5)] };
      assert.equal(explain(conflict('null'), paused).cause, 'no-retransmission');
      assert.equal(explain(conflict('3'), paused).cause, undefined);
    });

    it('blames the tie-break if no fault interfered', () =>
      assert.equal(explain(conflict('3'), { ...scenario, proof, messages }).cause, 'no-total-order'));

    it('does not guess that under a leader, which may never have sent the write', () =>
      assert.equal(
        explain(conflict('3'), { ...scenario, proof, messages, model: 'leader-follower' }).cause,
        undefined,
      ));
  });
});

describe('the explanation of other anomalies', () => {
  it('compares a counter with an earlier read, or with the additions', () => {
    const counter = { kind: 'out-of-bounds', model: 'crdt', level: 'convergence' } as const;
    const reset = 'p0@n1  |- x: add 5 -|  |- x: read -> 5 -|    |- x: read -> 0 -|';
    assert.deepEqual(brief(reset, { ...counter, bands: [band('kill', 'n1', 4.1, 4.2)] }), [
      'n1 returned 0 after it had returned 5, and the counter only grows. n1 was killed and restarted 300 ms before the read.',
      'volatile-state',
    ]);
    assert.equal(explain(reset, counter).cause, 'lost-update');
    const { what, cause, rows } = explain('p0@n1  |- x: add 5 -|  |- x: read -> 9 -|', counter);
    assert.deepEqual(
      [what, cause],
      ['n1 returned 9, but the updates so far allow at most 5.', 'applied-twice'],
    );
    // Per-node counts do not help against a client that retries.
    assert.match(rows[1]?.text ?? '', /merged by maximum/);
    const decremented = 'p0@n1  |- x: add 5 -|  |- x: add -2 -|  |- x: read -> 5 -|';
    assert.equal(explain(decremented, counter).cause, undefined);
  });

  it('says what a directed test expected', () => {
    const drawing = 'p0@n1  |- x: write 1 -|';
    assert.deepEqual(brief(drawing, { kind: 'not-refused', bands: [band('partition', 'n1', 0, 9)] }), [
      'n1 acknowledged write 1, which it should have rejected. n1 was partitioned from the majority.',
      'minority-write',
    ]);
    assert.deepEqual(brief(drawing, { kind: 'unanswered', bands: [band('pause', 'n3', 0, 9)] }), [
      'n1 did not complete write 1. n3 was paused.',
      'waits-for-all',
    ]);
    assert.equal(explain(drawing, { kind: 'unanswered' }).cause, undefined);
    for (const bands of [[], [band('pause', 'n2', 0, 9)]])
      assert.equal(explain(drawing, { kind: 'not-refused', bands }).cause, undefined);
  });

  it('names a partition once if it is why a write had to be rejected', () => {
    const since = 'the node that received the request was partitioned from the majority';
    const { what } = explain('p0@n1  |- x: write 1 -|', {
      kind: 'not-refused',
      bands: [band('partition', 'n1', 0, 9)],
      expected: { op: 0, outcome: 'refusal', since },
    });
    assert.equal(what, `n1 acknowledged write 1, which it should have rejected: ${since}.`);
  });

  it('distinguishes values that changed type, were never written, or were written by a failed write', () => {
    const read = (value: string, end = '-|'): ReturnType<typeof brief> =>
      brief(`p0@n1  |- x: write 1 ${end}  |- x: read -> ${value} -|`, { kind: 'garbage-read' });
    assert.deepEqual(read('"1"'), ['n1 returned "1", but the value written was 1.', 'type-changed']);
    assert.deepEqual(read('"2"'), ['n1 returned "2", which was never written.', undefined]);
    assert.deepEqual(read('1', '-x'), [
      'n1 returned 1, although n1 reported that write 1 had failed.',
      'failed-write-applied',
    ]);
  });

  it("uses the checker's words for a lock with two holders, and finds the cause from the operations", () => {
    const kind = 'two-holders';
    const race = `
      p0@n1  |- x: acquire -> null -|
      p1@n2        |- x: acquire -> null -|
    `;
    assert.deepEqual(brief(race, { kind }), ['As the checker says.', 'check-then-act']);
    assert.equal(explain(race, { kind, bands: [band('partition', 'n2', 0, 5)] }).cause, 'minority-write');
    assert.equal(
      explain(race, { kind: 'duplicate-id' }).cause,
      undefined,
      'ids of two nodes collide without a race',
    );
    assert.equal(explain(race, { kind: 'of another checker' }).cause, undefined);
    const again = 'p0@n1  |- x: acquire -> null -|      |- x: acquire -> null -|';
    const bands = [band('kill', 'n1', 3.2, 3.4)];
    assert.equal(explain(again, { kind, bands }).cause, 'volatile-state');
    assert.equal(explain(again, { bands }).cause, 'volatile-state');
    assert.equal(explain(again, { kind }).cause, undefined);
  });

  it("uses the checker's words if values are nested too deeply to compare", () => {
    const deep = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;
    assert.equal(explain(missedWrite.replace('null', deep)).what, 'As the checker says.');
  });
});

describe('the explanation for a system with several roles', () => {
  const roles = { db: ['n1'], cache: ['n2'], app: ['n3', 'n4'] };
  const system = { version: null, promise: '', roles };
  const config = {
    system: { given: 'test.js', version: null, claim: { guarantees: [], because: '' }, roles },
  };
  const staleFill = `
    p0@n3  |- x: write 1 -|  |------------- x: read -> 1 -------|  |- x: read -> 1 -|
    p1@n4                                      |- x: write 2 -|
  `;
  const held = { ...band('partition', 'n1', 1.7, 5.2), cutOff: [], peers: ['n3'] };
  const after = (...bands: readonly Band[]): readonly [string | undefined, string | undefined] => {
    const [what, cause] = brief(staleFill, { system, config, bands });
    return [what.split('. ')[1], cause];
  };

  it('names the fault that held up an operation on the key, with its roles', () => {
    assert.deepEqual(after(held), ['n1 (db) could not reach n3 during write 2.', undefined]);
    assert.deepEqual(after(held, band('kill', 'n3', 0.1, 0.2)), after(held));
  });

  it('names no fault that held up nothing, or that has a rival', () => {
    assert.deepEqual(after({ ...held, peers: ['n2'] }), [undefined, undefined]);
    assert.deepEqual(after({ ...held, toNs: 9e9 }), [undefined, undefined]);
    assert.deepEqual(after(held, band('pause', 'n2', 3, 5.3)), [undefined, undefined]);
  });

  it('does not take an application for a replica', () => {
    const app = forgotten.replaceAll('n1', 'n3');
    const causeWith = (fields: object): string | undefined =>
      explain(app, { system: { version: null, promise: '', ...fields }, bands: [band('kill', 'n3', 2.5, 3)] })
        .cause;
    assert.deepEqual([causeWith({}), causeWith({ roles })], ['volatile-state', undefined]);
  });
});

describe('the faults of a violation', () => {
  const bands = [band('kill', 'n3', 0, 0.5), band('pause', 'n2', 3, 4), band('kill', 'n3', 8, 9)];

  it('are those that overlapped its witness, at any node', () => {
    assert.deepEqual(explain(missedWrite, { bands }).faults, {
      label: 'Active faults',
      text: 'pause at n2, 3.000–4.000 s',
    });
    assert.equal(
      explain(missedWrite, { bands, language: es }).faults?.text,
      'pausa en n2, de 3,000 a 4,000 s',
    );
    assert.equal(explain(missedWrite, { bands: bands.slice(0, 1) }).faults, undefined);
  });

  it('are counted if there are many', () => {
    const many = Array.from({ length: 7 }, () => band('pause', 'n2', 3, 4));
    assert.match(explain(missedWrite, { bands: many }).faults?.text ?? '', /s; and 3 more$/);
  });

  it("are among a test's steps even if they ended before its key was used", () => {
    const { rows } = explain(missedWrite, {
      config: { test: 'stale-read' },
      bands: [band('partition', 'n3', 0, 0.5)],
    });
    assert.match(rows[0]?.text ?? '', /steps: cut off n3; reconnect n3; write 2/);
  });
});

describe('a divergence of long values', () => {
  const list = Array.from({ length: 40 }, (_, at) => at);
  const text = 'a'.repeat(300);
  const examples: readonly (readonly [string, unknown, unknown, RegExp])[] = [
    ['order', [...list, 50, 51], [...list, 51, 50], /n1 returned 50 and n2 returned 51 at \[40\], where/],
    ['a duplicate', list, [...list, 7], /n1 returned nothing and n2 returned 7 at \[40\]/],
    ['a field', { list, a: { b: 1 } }, { a: { b: 2 }, list }, /1 and n2 returned 2 at \.a\.b,/],
    ['a character', `${text}b`, `${text}c`, /b and n2 returned c at \[300\]/],
    ['both sets', [...list, 50], [...list, 51], /n1 was missing 51, which n2 returned\. n2 was missing 50/],
    ['an absent set', null, list, /n1 was missing 0, 1, 2 and 37 more/],
  ];
  for (const [name, one, other, expected] of examples)
    it(`shows the difference in ${name}`, () => {
      const drawing = `p0@n1  |- x: read -> ${JSON.stringify(one)} -|\np1@n2   |- x: read -> ${JSON.stringify(other)} -|`;
      assert.match(explain(drawing, { ...eventual, kind: 'diverged' }).what, expected);
    });
});
