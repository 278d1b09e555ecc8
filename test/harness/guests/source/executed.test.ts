/** What the simulator accepts of a program's notes. */
import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Executed } from '../../../../harness/guests/source/executed.ts';
import { OwnFiles } from '../../../../harness/guests/source/ownFiles.ts';
import { SourceRecorder } from '../../../../harness/simulator/sourceTrace.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('notes on source lines', () => {
  const folder = temporaryFolder();
  const own = (name: string): string => `${folder()}/team/${name}`;
  let recorder: SourceRecorder;
  let executed: Executed;

  beforeEach(() => {
    for (const team of ['team', 'team2']) {
      mkdirSync(join(folder(), team));
      writeFileSync(join(folder(), team, 'node.py'), 'a\nb\nc\n');
    }
    recorder = new SourceRecorder(() => 0);
    executed = new Executed(new OwnFiles(own(''), [own('link.py')]), recorder);
  });

  it('name only source files inside the folder', () => {
    symlinkSync(own('../team2/node.py'), own('link.py'));
    symlinkSync(own('../team2'), own('linked'));
    mkdirSync(own('folder.py'));
    writeFileSync(own('.env'), 'a');
    for (const name of [
      '../team2/node.py',
      'link.py',
      'linked/node.py',
      'folder.py',
      '.env',
      'none.py',
      '\0.py',
      'node.py',
    ]) {
      executed.note('n1', ['site', [[own(name), 1, 'f']], []]);
      executed.note('n1', ['caught', 'Timeout', [[own(name), 1, 'f']]]);
      executed.note('n1', ['statements', own(name), [1]]);
    }
    const statements = executed.finish();
    const { sites, errors, excerpts } = recorder.recorded()!;
    for (const named of [
      statements,
      excerpts,
      sites.flatMap(({ calls }) => calls),
      errors.flatMap(({ places }) => places),
    ])
      assert.deepEqual(
        named.map(({ file }) => file),
        ['node.py'],
      );
  });

  it('are ignored if they are malformed, or name a line that does not exist', () => {
    const path = own('node.py');
    for (const line of [0, 4, 1.5, '1', null]) {
      executed.note('n1', ['site', [[path, line, 'f']], []]);
      executed.note('n1', ['statements', path, [line]]);
    }
    for (const note of [null, [], ['site'], ['caught', {}, []], ['ran', path, '1']])
      executed.note('n1', note);
    assert.deepEqual([executed.finish(), recorder.recorded()], [[], undefined]);
  });

  it('unite the statements of all nodes and lives', () => {
    for (const [node, ran] of [
      ['n1', '1000'],
      ['n1', '0100'],
      ['n2', '0001'],
    ] as const) {
      executed.note(node, ['statements', own('node.py'), [1, 2, 2, 3]]);
      executed.note(node, ['ran', own('node.py'), ran]);
    }
    assert.deepEqual(executed.finish(), [{ file: 'node.py', lines: [1, 2, 2, 3], ran: '1101' }]);
  });
});
