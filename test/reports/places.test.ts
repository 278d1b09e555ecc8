import assert from 'node:assert/strict';
import { siteText } from '../../reports/source/places.ts';

describe('the lines behind a response', () => {
  const before = [{ file: 'node.py', line: 61, name: 'put' }];
  const sentFrom = (file: string): string =>
    siteText({ calls: [{ file, line: 9, name: 'respond' }], before }, 3);

  it('start with the handler only if another file sent it', () => {
    assert.equal(sentFrom('web.py'), 'after node.py:61 (put), at web.py:9 (respond)');
    assert.equal(sentFrom('node.py'), 'at node.py:9 (respond), after node.py:61 (put)');
  });
});
