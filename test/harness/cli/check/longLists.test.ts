/** A shortened list never hides the element that a violation is about. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../../../harness/base/json.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn } from './inProcess.ts';

type Step = readonly [f: string, input: Json, output?: Json];

const all = Array.from({ length: 30 }, (_, at) => `element-${at}`);
const lost = 'element-17';
const rest = all.filter((element) => element !== lost);
const adds = all.map((element): Step => ['add', element]);
const read = (list: Json): Step => ['read', null, list];

describe('long lists in a counterexample', () => {
  const folder = temporaryFolder();

  async function shown(steps: readonly Step[], ...flags: string[]) {
    const events = steps.flatMap(([f, input, output = input]) => [
      { process: 0, type: 'invoke', f, value: input },
      { process: 0, type: 'ok', f, value: output },
    ]);
    const file = fileIn(folder(), 'history.jsonl', events.map((event) => JSON.stringify(event)).join('\n'));
    const report = join(folder(), 'report.html');
    const { stdout } = await check(file, '--report', report, ...flags);
    const [diagram = ''] = /<svg class="lanes"[^]*?<\/svg>/.exec(readFileSync(report, 'utf8')) ?? [];
    return { stdout, diagram };
  }

  for (const [name, steps] of [
    ['for good', [...adds, read(rest)]],
    ['for one read', [...adds, read(rest), read(all)]],
    ['beside one that was removed', [['add', 7], ['remove', 7], ...adds, read(rest), read(all)]],
  ] as const)
    it(`shows the addition and the read of an element that is missing ${name}`, async () => {
      const { stdout, diagram } = await shown(steps);
      assert.match(stdout, /more\n +p0 {2}add\(element-17\)/);
      assert.match(stdout, /read\(\) → .* without element-17 /);
      assert.match(diagram, /add[ (]element-17/);
      assert.match(diagram, /read[^<]* without element-17/);
      assert.doesNotMatch(diagram, /add[ (]element-29/);
    });

  it('shows an element that is still there after its removal', async () => {
    const { stdout, diagram } = await shown([...adds, ['remove', lost], read(all)], '--language', 'es');
    for (const text of [stdout, diagram]) assert.match(text, / con element-17/);
  });

  it("tells apart two of a register's lists that look the same when shortened", async () => {
    const { stdout, diagram } = await shown([['write', rest], ['write', all], read(rest)]);
    for (const text of [stdout, diagram]) {
      assert.match(text, /write[^<\n]* with element-17/);
      assert.match(text, /read[^<\n]* without element-17/);
    }
  });

  it('adds nothing to a list that is shown in full', async () => {
    const { stdout, diagram } = await shown([['add', 1], ['add', 2], read([1])]);
    assert.match(diagram, /→ \[1\]/);
    assert.doesNotMatch(stdout + diagram, /without 2/);
  });

  it('blames no new element if two reads disagree on the order', async () => {
    const appends = all.map((element): Step => ['append', element]);
    const swapped = all.toSpliced(17, 2, all[18]!, all[17]!);
    const steps = [...appends.toSpliced(25, 0, read(all.slice(0, 25))), read(swapped)];
    const { stdout, diagram } = await shown(steps);
    assert.match(diagram, /append[ (]element-17/);
    assert.doesNotMatch(stdout + diagram, / with(out)? element-25/);
  });

  it('shows two elements that have changed places, and where the read has the first', async () => {
    const appends = all.map((element): Step => ['append', element]);
    const swapped = all.toSpliced(17, 2, all[18]!, all[17]!);
    const twice = await shown([...appends, read(all), read(swapped)]);
    const once = await shown([...appends, read(swapped)]);
    for (const text of [twice.stdout, twice.diagram, once.stdout, once.diagram]) {
      assert.match(text, /append[ (]element-17[^]*append[ (]element-18/);
      assert.match(text, /read[^<\n]* with element-17 at \[18\]/);
    }
  });

  it('says where two reads of a list diverge', async () => {
    const place = /at \[17\], one has element-1[78] and the other element-1[78]/;
    const appends = all.map((element): Step => ['txn', [['append', 'x', element]]]);
    const reads = [all, rest].map((list): Step => ['txn', [['r', 'x', null]], [['r', 'x', list]]]);
    assert.match((await shown([...appends, ...reads])).stdout, place);

    const single = [...all.map((element): Step => ['append', element]), read(all), read(rest)];
    assert.match((await shown(single, '--guarantee', 'sequential')).stdout, place);
  });
});
