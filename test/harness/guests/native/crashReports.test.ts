/** The samples are shortened from the output of GCC 12's sanitizers, Go 1.19 and Rust 1.95, or follow the format of older Rust. */
import assert from 'node:assert/strict';
import { isSameFailure, signatureOf } from '../../../../harness/campaign/trials/signature.ts';
import type { Crash } from '../../../../harness/contract/crash.ts';
import { reportIn, type Ending } from '../../../../harness/guests/native/crashes/reports.ts';

const overflow = 'a.c:10:24: runtime error: signed integer overflow';
const race = 'WARNING: DATA RACE\nRead at 0x00c0 by goroutine 7:\n  main.main.func1()\n      /p/m.go:9 +0x32';

const reports: readonly (readonly [Ending, stderr: string, expected: string])[] = [
  [
    1,
    `==7==ERROR: AddressSanitizer: attempting double-free on 0x602000000010 in thread T0:
    #0 0x7ffff78b76a8 in __interceptor_free ../../src/libsanitizer/asan/asan_malloc_linux.cpp:52
    #1 0x5555555553b2 in Log::cut(int, int) /my p/a.cc:8:3`,
    'AddressSanitizer: attempting double-free|Log::cut(int, int)|/my p/a.cc|8',
  ],
  [
    1,
    '==7==ERROR: AddressSanitizer: SEGV on unknown address 0x02 (pc 0x55 T0)\n    #0 0x55 in main (/p/a+0x1395)',
    'AddressSanitizer: SEGV|main||',
  ],
  [
    66,
    'WARNING: ThreadSanitizer: data race (pid=7)\n  Read of size 4:\n    #0 bump /p/a.c:5 (a+0x13e6)',
    'ThreadSanitizer: data race|bump|/p/a.c|5',
  ],
  [1, overflow, 'runtime error: signed integer overflow||a.c|10'],
  [66, race, 'DATA RACE|main.main.func1|/p/m.go|9'],
  [
    2,
    'panic: bad 3\ngoroutine 1 [running]:\nlog.Panicf({0x4f, 0x6})\n\t/go/src/log/log.go:395 +0xa8\nraft.(*Log).At(...)\n\t/p/m.go:8',
    'panic: bad 3|raft.(*Log).At|/p/m.go|8',
  ],
  [101, "thread 'main' (15) panicked at r.rs:1:42:\nno term\nnote: run with", 'panic: no term||r.rs|1'],
  [101, "thread 'main' panicked at 'no term', src/r.rs:2:5", 'panic: no term||src/r.rs|2'],
  [
    101,
    "thread 'a' panicked at 'unequal\n left: `1`,\n right: `2`', r.rs:3:5\nnote",
    'panic: unequal||r.rs|3',
  ],
];

describe('the report of a crash', () => {
  for (const [ending, stderr, expected] of reports)
    it(`is read as ${expected}`, () => {
      const { cause, frame } = reportIn(`listening\n${stderr}`.split('\n'), ending) ?? {};
      assert.equal([cause, frame?.name, frame?.file, frame?.line].join('|'), expected);
    });

  it('is not one that the program survived, or a log line that looks like one', () => {
    assert.equal(reportIn([overflow, 'no quorum'], 1), undefined);
    assert.equal(reportIn([overflow], 'SIGSEGV'), undefined);
    assert.equal(reportIn(race.split('\n'), 1), undefined);
    assert.equal(reportIn(['panic: no quorum'], 2), undefined);
  });
});

describe('two crashes', () => {
  const signature = (crash: Crash | string): string | null =>
    signatureOf(
      { kind: 'crash', ...(typeof crash === 'string' ? { explanation: crash } : { explanation: '', crash }) },
      [],
      [],
    );
  const segv = (name: string): Crash => ({ signal: 'SIGSEGV', frame: { name } });
  const pairs: readonly (readonly [isSame: boolean, difference: string, Crash | string, Crash | string])[] = [
    [
      true,
      'values, lines and folders',
      { cause: 'panic: "a" at 0xab', frame: { file: '/a/r.rs', line: 1 } },
      { cause: 'panic: "b" at 0xc1', frame: { file: '/b/r.rs', line: 2 } },
    ],
    [true, 'having a stack', segv('cut'), { signal: 'SIGSEGV', lastLines: ['voted'] }],
    [true, 'optimisation', segv('cut'), segv('cut.isra.0')],
    [true, 'an earlier log line', { lastLines: ['no log'] }, { lastLines: ['here', 'no log'] }],
    [true, "a script's node and folder", 'n1 File "/a b/node.py", line 3', 'n2 File "/c/node.py", line 14'],
    [false, 'their function', segv('cut'), segv('append')],
    [false, 'their signal', segv('cut'), { ...segv('cut'), signal: 'SIGFPE' }],
    [false, 'their cause', { cause: 'panic: no log' }, { cause: 'panic: no term' }],
    [false, 'their last line', { lastLines: ['no log'] }, { lastLines: ['no term'] }],
    [
      true,
      'whether a sanitizer caught the signal',
      { signal: 'SIGSEGV' },
      { cause: 'AddressSanitizer: SEGV' },
    ],
  ];
  for (const [isSame, difference, one, other] of pairs)
    it(`are ${isSame ? 'one failure' : 'two failures'} if they differ in ${difference}`, () => {
      assert.equal(isSameFailure(signature(one), signature(other)), isSame);
    });
});
