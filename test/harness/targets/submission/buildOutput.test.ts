import assert from 'node:assert/strict';
import { excerptOf } from '../../../../harness/targets/submission/buildOutput.ts';

const chatter = Array.from({ length: 100 }, (_, at) => `cc -Werror -c error${at}.c`).join('\n');

describe("the excerpt of a build's output", () => {
  it('has an error with its place, whatever is printed around it', () => {
    for (const error of [
      "a.ts(1,5): error TS2304: Cannot find name 'b'.",
      'error[E0425]: cannot find value\n --> src/main.rs:1:5',
      '  File "a.py", line 1\n    def\n       ^\nSyntaxError: invalid syntax',
      '[ERROR] A.java:[1,5] cannot find symbol',
      './main.go:1:5: undefined: b',
    ]) {
      const excerpt = excerptOf([chatter, error, chatter].join('\n'), '');
      assert.ok(excerpt.includes(error), excerpt);
      assert.ok(excerpt.endsWith('error99.c') && excerpt.split('\n').length < 30, excerpt);
    }
  });

  it('has the end of stderr, even if stdout buries it or the log lacks it', () => {
    assert.match(excerptOf(`Killed\n${chatter}`, 'Killed'), /^Killed\n…\n/);
    assert.equal(excerptOf('', 'No space left on device'), 'No space left on device');
  });

  it('is a short output as it stands, without colours', () => {
    assert.equal(excerptOf('\u001B[96ma.ts\u001B[0m:1\nnotice\n', 'notice'), 'a.ts:1\nnotice');
  });
});
