import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from './e2e/folder.ts';

// The `-wrong` examples hold copies, not links, because npm leaves links out of a package.
describe('a wrong example submission', () => {
  for (const name of readdirSync('test/submissions').filter((folder) => folder.endsWith('-wrong')))
    it(`has the same program as the correct one: ${name}`, () => {
      const correct = `test/submissions/${name.replace(/-wrong$/, '')}`;
      const files = readdirSync(correct).filter((file) => !/^(submission|expected)\.json$|^__/.test(file));
      assert.ok(files.length > 0);
      for (const file of files)
        assert.equal(
          readFileSync(`${correct}-wrong/${file}`, 'utf8'),
          readFileSync(`${correct}/${file}`, 'utf8'),
        );
    });
});

describe('the Python Raft example', () => {
  const folder = temporaryFolder();

  it('truncates a torn record when it recovers', () => {
    const log = join(folder(), 'raft-n0.jsonl');
    const complete = '[1, null, 1, []]\n';
    writeFileSync(log, `${complete}[2, "n`);
    const body = { type: 'init', msg_id: 1, node_id: 'n0', node_ids: ['n0', 'n1', 'n2'] };
    const input = `${JSON.stringify({ src: 'c0', dest: 'n0', body })}\n`;
    const args = ['-B', 'test/submissions/maelstrom-raft/raft.py', '--data', folder()];
    const { stdout, stderr } = spawnSync('python3', args, { input, encoding: 'utf8' });
    assert.match(stdout, /init_ok/, stderr);
    const recovered = readFileSync(log, 'utf8');
    assert.ok(recovered.startsWith(complete) && recovered.endsWith('\n'), recovered);
  });
});
