/** One-line mistakes in a quorum store and a Raft: which tests find them, and which must not. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { above, imports, replace } from '../../../harness/grading/catalogue/edits.ts';
import { writeVariant, type Variant } from '../../../harness/grading/catalogue/variant.ts';
import { runCommand } from '../../command.ts';
import { itFurther, itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { missingProgram, needs } from '../../programs.ts';
import { gradeVariant, rubricOf } from '../grading/catalogue/rule.ts';
import { playVariant, variantOf } from './variants.ts';

async function fails(variant: Variant, test: string): Promise<boolean> {
  const { unknown, vacuous, failures } = await playVariant(test, variant);
  assert.deepEqual([unknown, vacuous], [0, 0], test);
  return failures.length > 0;
}

describe("a program's mistake", () => {
  const folder = temporaryFolder();

  beforeEach(function () {
    needs(this, missingProgram('python3'));
  });

  itLong('fails follower-stays-behind, although its followers serve no reads', async () => {
    const leavesGap = above(
      'store({"kind": "commands"',
      'if ME == 2:',
      '    commands = [{**each, "key": "gap"} if each.get("value") == 2 else each for each in commands]',
    );
    assert.equal(await fails(variantOf('leader-follower', leavesGap), 'follower-stays-behind'), true);
    assert.equal(await fails(variantOf('leader-follower'), 'follower-stays-behind'), false);
  });

  const found = [
    ['writes-at-one-node', 'quorum', 'one-version-twice'],
    ['writes-at-two-nodes', 'quorum', 'no-tie-break'],
    ['replicas-differ', 'quorum', 'greatest-value-wins'],
    ['old-copy-wins', 'quorum', 'last-arrival-wins'],
    ['never-repaired', 'quorum', 'never-repairs'],
    ['cas-at-once', 'raft', 'compares-before-the-log'],
  ] as const;
  // A release grades these mistakes and their base programs with the whole rubric.
  for (const [test, model, mistake] of found) {
    const define = ['writes-at-one-node', 'old-copy-wins'].includes(test) ? it : itFurther;
    define(`fails ${test}`, async () => {
      assert.equal(await fails(variantOf(model, mistake), test), true);
    });

    // In CI, directedTests.test.ts shows that the reference models pass.
    itFurther(`is needed to fail ${test}`, async () => {
      assert.equal(await fails(variantOf(model), test), false);
    });
  }

  itLong('is no missing repair if repair is slow, but write-back is no hinted handoff', async () => {
    assert.equal(await fails(variantOf('quorum', 'gossip-10s', 'no-write-back'), 'never-repaired'), false);
    assert.equal(await fails(variantOf('quorum', 'read-repair-only'), 'never-handed-off'), true);
  });

  itLong('is not hidden by the files of an erased process', async () => {
    // This style writes to the working directory, which a node must lose along with its data directory.
    const printsDisk = above(
      'if os.path.exists(PATH):',
      'print("old disk" if os.path.exists(PATH) else "new disk")',
    );
    const submission = writeVariant(variantOf('quorum', 'pickle', printsDisk), folder());
    const out = mkdtempSync(join(folder(), 'runs'));
    const flags = ['--submission', submission, '--test', 'never-repaired', '--out', out];
    const { code, stdout } = await runCommand(['jepsen', ...flags]);
    assert.equal(code, 0, stdout);
    const log = readFileSync(join(out, 'latest/nodes/n2/stdout.log'), 'utf8');
    assert.deepEqual(log.match(/\w+ disk/g), ['new disk', 'new disk']);
  });

  itLong('of acknowledging a write and dropping it is not a failed write that took effect', async () => {
    const dropsWrites = above(
      'if is_command(path):',
      'if path == "/put" and submit({"op": "get", "key": body["key"]}) == TIMEOUT:',
      '    return 200, {"status": "success"}',
    );
    const eager = variantOf('raft', dropsWrites, replace('COMMIT_SECONDS = 2.0', 'COMMIT_SECONDS = 0.1'));
    assert.equal(await fails(eager, 'no-majority'), true);
    assert.equal(await fails(eager, 'failed-but-stored'), false);
  });

  itLong(
    'of reading before a new leader has applied its log costs fresh reads, and loses no write',
    async () => {
      const readsAtOnce = above(
        'store_entry(last_index() + 1, {"term": node.term, "command": command})',
        'if command["op"] == "get":',
        '    return execute(values, command)',
      );
      const hasty = variantOf('raft', 'no-no-op', readsAtOnce);
      const tests = ['stale-read', 'confirmed-too-early', 'leader-lost', 'forgets-after-kill'];
      const { items } = await gradeVariant(hasty, rubricOf(hasty.family, 'sim', tests));
      assert.deepEqual(
        items.map(({ status }) => status),
        ['failed', 'passed', 'passed', 'passed'],
      );
    },
  );

  itLong('of missing a final read at one node is no lost write', async () => {
    const hidesKey = above(
      'if node.role != "leader":',
      'if command["op"] == "get" and command["key"] == "another":',
      '    return execute({} if node.role == "leader" else values, command)',
    );
    const variant = variantOf('raft', hidesKey);
    const { items } = await gradeVariant(variant, rubricOf(variant.family, 'sim', ['leader-lost']));
    assert.deepEqual(items[0]!.trials[0]!.symptoms, ['stale-read']);
  });

  // In CI, lateReads.test.ts checks the rule that excuses a late read.
  itLong('of showing writes late fails the tests about fresh reads, and no others', async () => {
    const late = variantOf(
      'raft',
      imports('machine.py', 'import threading'),
      replace(
        'values[command["key"]] = command["value"]',
        'threading.Timer(0.2, values.update, [{command["key"]: command["value"]}]).start()',
      ),
    );
    assert.equal(await fails(late, 'stale-read'), true);
    for (const test of ['one-node-silent', 'no-majority', 'failed-but-stored'])
      assert.equal(await fails(late, test), false, test);
  });
});
