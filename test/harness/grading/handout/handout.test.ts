import assert from 'node:assert/strict';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { handoutFiles } from '../../../../harness/grading/handout/handout.ts';

describe('the files of a hand-out', () => {
  it('reveal no hidden item or seed', () => {
    const rubric: Rubric = {
      title: 'Lab',
      seeds: { public: [1], hidden: [987654] },
      items: [
        { id: 'a', title: 'Visible item', points: 1, tests: ['write-and-read'] },
        { id: 'b', title: 'Secret item', points: 1, tests: ['stale-read'], visibility: 'hidden' },
      ],
    };
    const files = handoutFiles({ rubric, model: 'quorum', template: 'node', language: 'en' });
    assert.match(files['README.md'] ?? '', /Visible item/);
    assert.doesNotMatch(Object.values(files).join('\n'), /Secret item|stale-read|987654/);
  });
});
