import assert from 'node:assert/strict';
import { closest } from '../../../harness/base/closest.ts';

describe('the suggestion for an unknown name', () => {
  for (const [typed, expected] of [
    ['cas-register', 'register'],
    ['wr-register', 'rw-register'],
    ['lst-append', 'list-append'],
    ['regsiter', 'register'],
    ['banana', null],
  ] as const)
    it(`is ${expected} for ${typed}`, () => {
      assert.equal(closest(typed, ['rw-register', 'register', 'append', 'list-append']), expected);
    });
});
