import assert from 'node:assert/strict';
import type { Message } from '../../../../harness/contract/messages/index.ts';
import type { NodeView } from '../../../../harness/contract/watcher.ts';
import { Backlogs } from '../../../../harness/run/progress/backlogs.ts';
import type { ProgressCheck } from '../../../../harness/run/progress/progressCheck.ts';

interface Leader {
  /** The entries between snapshots. Without it, its state has no log. */
  readonly interval?: number;
  /** It accepts no write beyond this index. */
  readonly lastIndex?: number;
  /** Receives what the backlogs gave up on. */
  readonly caveats?: Message[];
}

/** The lengths of successive backlogs, each of which would be `count` if the state did not tell. */
function backlogsOf(
  { interval, lastIndex = Infinity, caveats = [] }: Leader,
  ...counts: number[]
): readonly number[] {
  const views = new Map<string, NodeView>();
  let commit = 0;
  const write = () => {
    if (commit === lastIndex) return { isAnswered: true };
    commit++;
    const log =
      interval === undefined ? undefined : { compactedTo: commit - (commit % interval), lastIndex: commit };
    views.set('n1', { isLeader: true, term: 1, commit, log, describe: () => '' });
    return { isAnswered: true, servedBy: 'n1' };
  };
  const flood = (_: string, length: number) => Array.from({ length }, write);
  const progress = { paceMs: 1000, watch: { views, until: () => [] }, flood, caveats };
  const backlogs = new Backlogs(progress as unknown as ProgressCheck);
  write();
  return counts.map((count) => {
    backlogs.begin();
    return backlogs.write('n1', count).next().value as number;
  });
}

describe('a backlog', () => {
  it('has the given length if the state does not show the log', () => {
    assert.deepEqual(backlogsOf({}, 16, 62), [16, 62]);
  });

  it('ends once the log starts after the commit index of the absent nodes', () => {
    assert.deepEqual(backlogsOf({ interval: 8 }, 64, 64), [8, 8]);
    assert.deepEqual(backlogsOf({ interval: 200 }, 16, 0), [200, 0]);
  });

  it('waits only once for a snapshot that does not come, and says so', () => {
    const caveats: Message[] = [];
    assert.deepEqual(backlogsOf({ interval: 8192, caveats }, 16, 16), [256, 16]);
    assert.deepEqual(
      caveats.map(({ code, args }) => [code, args]),
      [['backlog-without-snapshot', { writes: 256 }]],
    );
  });

  it('ends when the leader accepts no more', () => {
    assert.deepEqual(backlogsOf({ lastIndex: 7 }, 64), [6]);
  });
});
