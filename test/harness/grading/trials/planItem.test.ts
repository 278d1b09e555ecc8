/** What a rubric requires of a submission, whatever the submission declares. Nothing is started. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { DeclaredRefusals } from '../../../../harness/contract/apiProfile.ts';
import { textIn, type Rubric } from '../../../../harness/contract/grading.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { defaultRubric, loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { stageTeacherFiles, writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { planItem, type ItemPlan } from '../../../../harness/grading/trials/planItem.ts';
import { combineOptions } from '../../../../harness/grading/trials/trialOptions.ts';
import { models } from '../../../../nodes/index.ts';
import { missingForNative } from '../../../../harness/guests/native/installation.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';

describe('the plan of an item', () => {
  const folder = temporaryFolder();
  const ana = (): string => join(folder(), 'ana');
  const manifestOf = (fields: Partial<Manifest>): string =>
    JSON.stringify({ name: 'ana', run: ['node', 'node.mjs', '{peers}'], ...fields });
  const submit = (fields: Partial<Manifest>): void =>
    writeFiles(ana(), { 'submission.json': manifestOf(fields) });

  async function planOf(rubric: Rubric, id: string): Promise<ItemPlan> {
    const teacher = await stageTeacherFiles(rubric, folder(), join(folder(), 'out'));
    const item = rubric.items.find((one) => one.id === id) ?? assert.fail(id);
    return planItem({ folder: ana(), rubric, teacher }, item, 'netns');
  }

  /** The faults and guarantees of the item's random run. */
  async function randomRunOf(
    rubric: Rubric,
  ): Promise<{ nodes: number; faults: readonly string[]; claim: readonly string[] }> {
    const { program, item } = await planOf(rubric, 'faults');
    const trial = trialsOf(rubric, item).at(-1) ?? assert.fail();
    const { config, model } = await planTest(combineOptions(program, trial.options));
    return { nodes: config.nodes, faults: config.faults, claim: model.claim(config.options).guarantees };
  }

  it('takes the claim to survive power loss from the rubric, and never from the student', async () => {
    const rubric: Rubric = {
      title: 'Lab',
      model: 'raft',
      items: [{ id: 'faults', title: 'Faults', points: 1, random: {} }],
    };
    submit({ model: 'raft', survivesPowerLoss: true });
    assert.ok(!(await randomRunOf(rubric)).faults.includes('disk'));
    const { program } = planItem({ folder: ana(), rubric }, rubric.items[0]!, 'netns');
    assert.match(program.rules ?? '', /"survivesPowerLoss":false/);

    submit({ model: 'raft' });
    const demanded = await planOf({ ...rubric, survivesPowerLoss: true }, 'faults');
    assert.match(demanded.program.rules ?? '', /"survivesPowerLoss":true/);
  });

  it("demands the rubric's model behind a proxy, also if the student names the same", async () => {
    const items = [{ id: 'faults', title: 'Faults', points: 1, random: {} }];
    submit({ model: 'eventual', proxy: { run: ['node', 'proxy.mjs', '{peers}'] } });
    const plan = await planOf({ title: 'Lab', model: 'eventual', proxy: { count: 1 }, items }, 'faults');
    for (const { rules = '' } of [plan.program, plan.studentOptions])
      assert.match(rules, /"model":"eventual"/);
  });

  it("ignores a student's own claim to survive clock skew", () => {
    const rubric: Rubric = {
      title: 'Lab',
      model: 'quorum',
      items: [{ id: 'faults', title: 'Faults', points: 1, random: {} }],
    };
    const rulesOfItem = () => {
      const graded = { folder: ana(), rubric };
      return planItem(graded, rubric.items[0]!, 'netns').program.rules!;
    };
    for (const fields of [{ survivesClockSkew: true }, { options: { timestamps: 'logical' } }]) {
      submit({ model: 'quorum', ...fields });
      assert.match(rulesOfItem(), /"survivesClockSkew":false/);
    }
  });

  it('lets a rubric demand that a program survives failing disks and syncs its folders', async () => {
    const fields = { survivesPowerLoss: true, survivesDiskFaults: true, syncsFolders: true };
    submit({ model: 'eventual' });
    const items = [{ id: 'faults', title: 'Faults', points: 1, random: {} }];
    const rubric: Rubric = { title: 'Lab', model: 'eventual', items, ...fields };
    assert.deepEqual(schemaProblems('rubric', rubric), []);
    assert.partialDeepStrictEqual(JSON.parse((await planOf(rubric, 'faults')).program.rules!), fields);
  });

  it("has the skew that the rubric claims, and its tests' skew in any case", async () => {
    const items = [
      { id: 'clocks', title: 'Clocks', points: 1, tests: ['clock-decides'] },
      { id: 'faults', title: 'Faults', points: 1, random: {} },
    ];
    const rubric: Rubric = { title: 'Lab', model: 'eventual', items };
    submit({ model: 'eventual', survivesClockSkew: false });
    assert.deepEqual((await planOf(rubric, 'clocks')).item.tests, ['clock-decides']);
    const demanded = await planOf({ ...rubric, survivesClockSkew: true }, 'faults');
    assert.match(demanded.program.rules ?? '', /"survivesClockSkew":true/);
  });

  describe('for a manifest that was written for another model or size', () => {
    const ports = [5001, 5002, 5003];
    const rubricOf = (rules: Partial<Rubric>, test = 'write-and-read'): Rubric => ({
      title: 'Lab',
      model: 'raft',
      ...rules,
      items: [{ id: 'one', title: 'One', points: 1, tests: [test] }],
    });
    const rulesIn = ({ program }: ItemPlan): Partial<Manifest> =>
      JSON.parse(program.rules ?? '{}') as Partial<Manifest>;

    it('drops the options of its own model', async () => {
      submit({ model: 'leader-follower', options: { reads: 'any' } });
      assert.deepEqual((await randomRunOf(loadRubric('raft'))).nodes, 3);
      const plan = await planOf(rubricOf({}), 'one');
      assert.deepEqual([rulesIn(plan).options, plan.withheld], [null, undefined]);
    });

    it('keeps the routes that its mapping relies on', async () => {
      submit({ model: 'eventual', api: { operations: { delete: null } } });
      const { program } = await planOf(rubricOf({ model: 'quorum' }), 'one');
      assert.match(program.rules ?? '', /"profile":"key-value"/);
      await planTest(program);
    });

    it("keeps its model's routes if it has an empty mapping, and not if it has none", async () => {
      for (const [manifest, model, api] of [
        [{ model: 'eventual', api: {} }, 'quorum', { profile: 'key-value' }],
        [{ model: 'quorum', api: {} }, 'raft', { profile: 'quorum' }],
        [{ model: 'eventual' }, 'quorum', undefined],
      ] as const) {
        submit(manifest);
        const plan = await planOf(rubricOf({ model }), 'one');
        assert.deepEqual([rulesIn(plan).api, plan.withheld], [api, undefined]);
      }
    });

    it('names the test that needs more nodes than it has ports', async () => {
      submit({ model: 'raft', ports });
      const item = { id: 'one', title: 'One', points: 1, tests: ['no-majority', 'minority-of-two'] };
      const { withheld = '' } = await planOf({ title: 'Lab', items: [item] }, 'one');
      assert.match(textIn(withheld, 'en'), /5 nodes of the model raft \(minority-of-two\)/);
    });

    it('is withheld before any trial if its hard-coded ports do not fit', async () => {
      submit({ model: 'raft', ports });
      assert.equal((await planOf(rubricOf({ nodes: 3 }), 'one')).withheld, undefined);
      for (const rubric of [rubricOf({ nodes: 5 }), rubricOf({}, 'minority-of-two')]) {
        const { withheld = '' } = await planOf(rubric, 'one');
        assert.match(textIn(withheld, 'en'), /runs 5 nodes.*ports has length 3/);
      }
    });
  });

  describe('under a built-in rubric', () => {
    for (const { name: model } of models)
      it(`has trials that a plain ${model} program can run, worth 100 points`, async () => {
        const rubric = loadRubric(model);
        submit({ model, durable: false });
        assert.equal(
          rubric.items.reduce((sum, { points }) => sum + points, 0),
          100,
        );
        for (const { id } of rubric.items) {
          const { program, item, withheld } = await planOf(rubric, id);
          assert.equal(withheld, undefined, id);
          // The clock test needs a package that this machine may lack.
          const trials = trialsOf(rubric, item).filter(({ name }) => name !== 'clock-decides');
          for (const trial of trials) await planTest(combineOptions(program, trial.options));
        }
      });

    const weaker: readonly Partial<Manifest>[] = [
      { model: 'quorum', durable: false },
      { model: 'quorum', options: { r: 1, w: 1 } },
      { model: 'quorum', options: { timestamps: 'wall' } },
      { model: 'crdt', options: { durable: 'off' } },
      { model: 'raft', options: { reads: 'follower' } },
      { model: 'raft', nodes: 1 },
      { model: 'eventual', nodes: 1 },
      { model: 'leader-follower', options: { failover: 'highest-log', ack: 'none' } },
    ];
    for (const fields of weaker)
      it(`is no easier with ${JSON.stringify(fields)}`, async () => {
        const { model = '' } = fields;
        submit({ model });
        const plain = await randomRunOf(loadRubric(model));
        submit(fields);
        assert.deepEqual(await randomRunOf(loadRubric(model)), plain);
      });

    it('has a weaker claim if the rubric allows it', async () => {
      submit({ model: 'raft', durable: false });
      const lenient = await randomRunOf({
        ...loadRubric('raft'),
        durable: false,
        options: { reads: 'follower' },
      });
      assert(!lenient.faults.includes('kill') && !lenient.claim.includes('linearizable'));
    });

    it('does not exempt a program from partitions because it has no peer placeholder', async () => {
      submit({ model: 'quorum', run: ['node', 'node.mjs'] });
      await assert.rejects(randomRunOf(loadRubric('quorum')), /partition cannot be injected/);
    });

    it("follows the rubric's data type", async () => {
      submit({ model: 'crdt' });
      const rubric = loadRubric('crdt');
      assert(!(await planOf(rubric, 'sum')).item.tests?.includes('subtraction-undone'));
      const { item } = await planOf({ ...rubric, options: { type: 'pn-counter' } }, 'sum');
      assert(item.tests?.includes('subtraction-undone'));
    });

    it('is lost, not withheld, if the program does not offer the operation', async () => {
      submit({ model: 'raft', api: { operations: { cas: null } } });
      const { withheld, unimplemented = '' } = await planOf(loadRubric('raft'), 'whole');
      assert.equal(withheld, undefined);
      assert.match(textIn(unimplemented, 'en'), /does not offer the operation that this item tests \(cas\)/);
    });

    it("has another model's test if the API has its operations", async () => {
      submit({ model: 'causal', api: { operations: { delete: { method: 'DELETE', path: '/kvs/{key}' } } } });
      const tests = ['deleted-comes-back'];
      const plan = await planOf({ title: 'Lab', items: [{ id: 'a', title: 'A', points: 1, tests }] }, 'a');
      assert.deepEqual([plan.item.tests, plan.withheld, plan.unimplemented], [tests, undefined, undefined]);
    });

    it("is withheld if another model's test lacks an operation, or this machine the interpreter", async () => {
      const why = async (id: string): Promise<string> =>
        textIn((await planOf(loadRubric('raft'), id)).withheld ?? '', 'en');
      submit({ model: 'raft' });
      const counters = {
        title: 'Lab',
        items: [{ id: 'sum', title: 'Sum', points: 1, tests: ['counted-twice'] }],
      };
      assert.match(
        textIn((await planOf(counters, 'sum')).withheld ?? '', 'en'),
        /^no test applies: counted-twice needs the \w+ operation/,
      );
      submit({ model: 'raft', run: ['no-such-interpreter', 'node.x'] });
      assert.match(await why('starts'), /^no-such-interpreter is not on the grading machine's PATH/);
    });
  });

  describe('for a program that the rubric does not provide for', () => {
    const proxy = { run: ['node', 'proxy.mjs', '{peers}'] };
    const state = { path: '/status', atomic: true };
    const cas = (refusals: DeclaredRefusals) => ({ api: { operations: { cas: { refusals } } } });
    const rows: readonly [string, string, Partial<Manifest>, string | RegExp][] = [
      ['raft', 'starts', { proxy }, '"proxy": {"count":1}'],
      ['election', 'starts', { proxy, clients: 'nodes' }, '"clients": "nodes"'],
      ['raft', 'starts', { sharedFolder: true }, '"sharedFolder": true'],
      ['raft', 'starts', { nodes: 5, ports: [1, 2, 3, 4, 5] }, '"nodes": 5'],
      ['crdt', 'starts', { options: { type: 'pn-counter' } }, '"options": {"type":"pn-counter"}'],
      ['storage-node', 'starts', { api: { writes: 'leader' } }, '"api": {"writes":"leader"}'],
      ['raft', 'starts', cas({ unmet: { status: 412 } }), /"status":412/],
      ['storage-node', 'starts', cas({ unmet: { body: { ok: false } } }), /"ok":false/],
      ['raft', 'faults', { state, ports: [1, 2, 3] }, '"nodes": 3'],
      ['raft', 'faults', { state, api: { operations: { cas: null } } }, '"api": {"operations":{"cas":null}}'],
    ];
    for (const [name, id, fields, line] of rows)
      it(`is withheld under ${name} for ${JSON.stringify(fields)}, until the rubric has the line`, async () => {
        const rubric = loadRubric(name);
        submit({ model: rubric.model, ...fields });
        const plan = await planOf(rubric, id);
        const { name: given = '' } = plan.cause ?? plan.unchecked!.cause;
        assert(typeof line === 'string' ? given === line : line.test(given), given);
        const granted = await planOf({ ...rubric, ...(JSON.parse(`{${given}}`) as object) }, id);
        assert.deepEqual([granted.withheld, granted.unchecked], [undefined, undefined]);
      });

    it("gets a line that keeps the rubric's refusals and options, and says where it goes", async () => {
      submit({ model: 'raft', ...cas({ unmet: { status: 412 } }) });
      assert.match(
        (await planOf(loadRubric('raft'), 'starts')).cause!.name!,
        /\[{"status":409},{"status":412}\]/,
      );
      submit({ model: 'crdt', options: { type: 'g-set' } });
      const items = [
        { id: 'a', title: 'A', points: 1, program: 'crdt', random: {}, options: { sync: 'delta' } },
      ];
      const programs = { crdt: { model: 'crdt', options: { syncInterval: 100 } } };
      assert.match(
        textIn((await planOf({ title: 'R', programs, items }, 'a')).withheld!, 'en'),
        /"options": {"syncInterval":100,"type":"g-set"}, under programs\.crdt$/,
      );
    });

    it('loses no item for an operation that the rubric removes', async () => {
      submit({ model: 'raft' });
      const plan = await planOf({ ...loadRubric('raft'), api: { operations: { cas: null } } }, 'whole');
      assert.match(textIn(plan.withheld!, 'en'), /^no test applies/);
    });

    it('is withheld if the rubric asks for a proxy or a state that it does not declare', async () => {
      submit({ model: 'leader-follower' });
      assert.equal((await planOf(loadRubric('election'), 'starts')).cause?.kind, 'undeclared');
      for (const [own, kind] of [
        [undefined, 'undeclared'],
        ['/status', 'undeclared'],
        [state, undefined],
      ]) {
        submit({ model: 'raft', state: own });
        assert.equal((await planOf(loadRubric('raft'), 'faults')).unchecked?.cause.kind, kind);
        assert.equal((await planOf(loadRubric('raft'), 'starts')).unchecked, undefined);
      }
    });

    it('has a proxy under a rubric that lists the tests of a unit with one', async () => {
      submit({ model: 'leader-follower', proxy });
      const items = [{ id: 'a', title: 'A', points: 1, tests: ['leaders-in-turn'] }];
      assert.equal((await planOf({ title: 'R', model: 'leader-follower', items }, 'a')).withheld, undefined);
    });

    it('does not choose the guarantee of random runs by its model', async () => {
      submit({ model: 'eventual' });
      const items = [{ id: 'a', title: 'A', points: 1, random: {} }];
      assert.equal((await planOf({ title: 'R', items }, 'a')).unchecked?.cause.name, '"model": "eventual"');
    });

    it("earns nothing without the route for another model's test", async () => {
      submit({ model: 'causal' });
      const items = [{ id: 'a', title: 'A', points: 1, tests: ['older-wins', 'deleted-comes-back'] }];
      assert.match(
        (await planOf({ title: 'R', model: 'causal', items }, 'a')).unchecked?.cause.name,
        /"delete":null/,
      );
    });

    it("takes all of a manifest that comes with the teacher's overlay", async () => {
      const files = { 'submission.json': manifestOf({ model: 'raft', proxy, timeoutMs: 5000 }) };
      writeFiles(join(folder(), 'overlay'), files);
      writeFiles(ana(), { ...files, 'node.mjs': '' });
      const items = [{ id: 'a', title: 'A', points: 1, tests: ['no-majority'] }];
      const { withheld, program } = await planOf({ title: 'R', overlay: 'overlay', items }, 'a');
      assert.deepEqual([withheld, program.rules], [undefined, undefined]);
    });
  });

  describe('under the default rubric', () => {
    it('is left out if the program chooses the faults of its random runs', () => {
      submit({ model: 'raft', random: { faults: ['slow'] } });
      const { rubric, omitted } = defaultRubric(ana(), 'links');
      assert(rubric.items.every(({ random }) => random === undefined));
      assert.equal(omitted.find(({ id }) => id === 'faults')?.points, 15);
    });

    it('is withheld for a proxy, which no fault would reach', () => {
      submit({ model: 'raft', proxy: { run: ['node', 'node.mjs'] } });
      const { rubric } = defaultRubric(ana(), 'links');
      assert.equal(planItem({ folder: ana(), rubric }, rubric.items[0]!, 'links').cause?.kind, 'grant');
    });

    it('is left out with a reason if the program claims too little', () => {
      submit({ model: 'eventual', durable: false });
      const { rubric, omitted } = defaultRubric(ana(), 'links');
      const dropped = omitted.filter(({ points }) => points !== undefined);
      assert(!rubric.items.some(({ id }) => id === 'durable'));
      assert.deepEqual(
        dropped.map(({ id, points }) => [id, points]),
        [['durable', 10]],
      );
      assert.match(textIn(dropped[0]?.tests[0]?.why ?? '', 'en'), /not durable/);
    });

    it('keeps its partitions despite fixed ports, if there are namespaces or it can be simulated', () => {
      const hasMajority = (run: readonly string[], network: 'netns' | 'links'): boolean => {
        submit({ model: 'raft', run, ports: [5001, 5002, 5003] });
        return defaultRubric(ana(), network).rubric.items.some(({ id }) => id === 'majority');
      };
      assert.deepEqual([hasMajority(['./raft'], 'netns'), hasMajority(['./raft'], 'links')], [true, false]);
      assert(hasMajority(['node', 'node.mjs'], 'links'));
    });
  });

  const items = [{ id: 'a', title: 'A', points: 1, tests: ['write-and-read', 'cas-without-comparison'] }];
  const adapter = 'export default { operations: { read: () => null, write: () => {} } };';

  it('finds the programs in a folder that Finder compressed', async () => {
    writeFiles(ana(), {
      'ana/quorum/submission.json': manifestOf({ model: 'quorum' }),
      '__MACOSX/._ana': '',
    });
    const { program } = await planOf(loadRubric('course'), 'quorum-reads');
    assert.equal(program.submission, join(ana(), 'ana/quorum'));
  });

  it("uses the rubric's manifest and adapter, whatever the submission contains", async () => {
    writeFiles(folder(), { 'adapter.mjs': adapter });
    const own = {
      'lab/adapter.mjs': 'throw 1',
      'lab/submission.json': manifestOf({ client: 'adapter.mjs' }),
    };
    writeFiles(ana(), { 'notes.txt': '', 'lab/node.mjs': '', ...own });
    const rubric = { title: 'R', model: 'raft', run: ['node', 'node.mjs'], client: 'adapter.mjs', items };
    const { program, studentOptions, item } = await planOf(rubric, 'a');
    assert.deepEqual(item.tests, ['write-and-read']);
    assert.deepEqual(studentOptions, { submission: '.', manifest: 'submission.json' });
    assert.equal((await planTest({ ...program, test: 'write-and-read' })).profile.name, 'adapter');
  });

  it("plans only the operations of the rubric's protocol, and rejects a submission's", async () => {
    const protocol = { write: 'SET {key} {value}', read: 'GET {key}', written: 'OK', value: '(.+)' };
    submit({ model: 'raft', protocol: { ...protocol, written: '.' } });
    assert.match(textIn((await planOf({ title: 'R', items }, 'a')).withheld ?? '', 'en'), /no "protocol"/);
    const { program, item } = await planOf({ title: 'R', protocol, items }, 'a');
    assert.deepEqual(item.tests, ['write-and-read']);
    assert.equal(program.rules, JSON.stringify({ protocol }));
  });

  it('does not take an executable called node for JavaScript', async () => {
    submit({ model: 'raft', run: ['./node', '{port}'] });
    const expected = missingForNative() === undefined ? 'Linux' : undefined;
    assert.equal((await planOf({ title: 'R', items }, 'a')).language, expected);
  });

  it("rejects a submission's adapter, unless the rubric's replaces it", async () => {
    writeFiles(folder(), { 'adapter.mjs': adapter });
    submit({ model: 'raft', client: 'adapter.mjs' });
    const { withheld = '' } = await planOf({ title: 'R', items }, 'a');
    assert.match(textIn(withheld, 'en'), /does not load an adapter supplied by the submission/);
    const { program, studentOptions } = await planOf({ title: 'R', client: 'adapter.mjs', items }, 'a');
    assert.equal(program.rules, JSON.stringify({ client: join(folder(), 'adapter.mjs') }));
    assert.equal(studentOptions.rules, '{"client":"adapter.mjs"}');
  });
});
