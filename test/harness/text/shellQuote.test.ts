import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { shellCommand } from '../../../harness/text/shellQuote.ts';

describe('shell quoting', () => {
  it('passes every word through a shell unchanged', () => {
    const words = ['', 'a b', '$HOME', '`id`', "it's", '"', '\\', '*', '~', '#', 'a\nb', 'r=1', '{a,b}', 'ñ'];
    const printed = execFileSync('sh', ['-c', shellCommand(['printf', '%s\\0', ...words])], {
      encoding: 'utf8',
    });
    assert.deepEqual(printed.split('\0').slice(0, -1), words);
  });

  it('leaves plain words readable', () => {
    assert.equal(shellCommand(['--set', 'r=1', './a/b.json']), '--set r=1 ./a/b.json');
  });
});
