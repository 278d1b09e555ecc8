import assert from 'node:assert/strict';
import type { Results } from '../../../harness/contract/results.ts';
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { githubAnnotations, githubSummary } from '../../../reports/ci/github.ts';
import { junitXml } from '../../../reports/ci/junit.ts';

const suites: readonly Suite[] = [
  {
    name: 'team <7>',
    cases: [
      { name: 'linearizable', outcome: 'passed', seconds: 1.5 },
      {
        name: 'lost',
        outcome: 'failed',
        seconds: 0,
        message: 'a "b" & \u0007',
        detail: 'line 1\n::error::2',
      },
      { name: 'open', outcome: 'skipped', seconds: 0, message: 'undecided | *' },
    ],
  },
];

describe('CI output', () => {
  it('escapes program output in JUnit XML', () => {
    assert.equal(
      junitXml('ordeal', suites),
      `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="ordeal" tests="3" failures="1" errors="0" skipped="1" time="1.500">
  <testsuite name="team &lt;7&gt;" tests="3" failures="1" errors="0" skipped="1" time="1.500">
    <testcase classname="team &lt;7&gt;" name="linearizable" time="1.500"/>
    <testcase classname="team &lt;7&gt;" name="lost" time="0.000"><failure message="a &quot;b&quot; &amp; \\u{7}" type="failed">a &quot;b&quot; &amp; \\u{7}
line 1
::error::2</failure></testcase>
    <testcase classname="team &lt;7&gt;" name="open" time="0.000"><skipped message="undecided | *">undecided | *</skipped></testcase>
  </testsuite>
</testsuites>
`,
    );
  });

  it('escapes Markdown and workflow commands in GitHub summaries and annotations', () => {
    assert.match(
      githubSummary(suites),
      /### team &lt;7>\n\n\| \| check \| details \|\n\|---\|---\|---\|\n\| ✅ \| linearizable \|  \|/,
    );
    assert.match(githubSummary(suites), /\| ❔ \| open \| undecided \\\| \\\* \|/);
    assert.equal(
      githubAnnotations(suites),
      '::error title=team <7>%3A lost::a "b" & \\u{7}%0Aline 1%0A::error::2\n',
    );
  });

  it('has a test case for each check that determines the verdict', () => {
    const anomalies = [{ kind: 'stale-read', ops: [], explanation: 'n3 was late' }];
    const results = {
      ...{ model: 'raft', workload: 'register', seed: 7, repro: 'npm run jepsen', valid: false },
      reasons: ['linearizable: n3 was late'],
      guarantee: { judged: ['linearizable'] },
      checkers: {
        linearizable: { valid: false, anomalies },
        pram: { valid: false, anomalies },
        stats: { valid: true },
      },
    } as unknown as Results;
    assert.deepEqual(suiteOfRun(results, 9), {
      name: 'raft register',
      seed: 7,
      cases: [
        {
          ...{ name: 'linearizable', seconds: 9, outcome: 'failed' },
          ...{ message: 'n3 was late', detail: 'Reproduce: npm run jepsen' },
        },
      ],
    });
    const rows = [{ label: 'Fix', text: 'wait' }];
    const explanation = {
      headline: 'Not linearizable',
      what: 'n3 returned 1.',
      rows,
      checkers: ['linearizable'],
      others: 0,
    };
    const [failed] = suiteOfRun(results, 9, explanation).cases;
    assert.equal(failed?.message, 'Not linearizable. n3 returned 1.');
    assert.equal(failed.detail, 'Fix: wait.\nReproduce: npm run jepsen');
  });
});
