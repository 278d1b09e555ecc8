/**
 * Draws the state of one node: for Raft its role, term and log, and otherwise its fields. It needs only
 * `nodeStateStyle` and the palette, so any page can use it.
 */
import type { JSX } from 'preact';
import type { NodeState, RaftState } from '../../harness/contract/trace.ts';
import { truncated } from '../data/text.ts';
import { Fields, fieldsStyle } from './fields.tsx';

export const nodeStateStyle = `${fieldsStyle}
.raft{font-size:12px;line-height:1.4}
.raft .leader{color:var(--good)}
.raft .candidate{color:var(--undecided)}
.log{display:inline-flex;flex-wrap:wrap;gap:2px;align-items:center;vertical-align:middle;color:var(--muted)}
.log.tail{display:flex}
.log i{min-width:17px;padding:0 2px;border:1px dashed var(--ink);font:600 11px/15px system-ui,sans-serif;text-align:center;color:var(--ink)}
.log .committed{border:1px solid var(--ok);background:var(--ok);color:var(--on-verdict)}`;

export const logLegend =
  'Each box is a log entry with its term, and is filled once the node knows it is committed.';

type Drawn = Pick<NodeState, 'state' | 'raft'>;

export function NodeStateView({
  now,
  before,
}: {
  readonly now: Drawn;
  /** Fields that differ from this earlier state are bold. */
  readonly before?: Drawn | undefined;
}): JSX.Element {
  const fields = <Fields json={now.state} before={before?.state} />;
  if (now.raft === undefined) return fields;
  const { commit } = now.raft;
  return (
    <>
      <RaftView raft={now.raft} boxesMax={12} />
      {commit !== undefined && <div class="raft">commit {commit}</div>}
      <details class="raft">
        <summary>all fields</summary>
        {fields}
      </details>
    </>
  );
}

export type RaftWords = Readonly<Record<NonNullable<RaftState['role']> | 'term' | 'votedFor', string>>;

export const raftWords: RaftWords = {
  leader: 'leader',
  candidate: 'candidate',
  follower: 'follower',
  term: 'term',
  votedFor: 'voted for',
};

/** The role, the term, the vote and the last entries of the log. */
export function RaftView({
  raft,
  boxesMax,
  words = raftWords,
}: {
  readonly raft: RaftState;
  readonly boxesMax: number;
  readonly words?: RaftWords;
}): JSX.Element {
  const { role, term, votedFor = null, commit = 0, log = [], logFrom = 1 } = raft;
  const shown = log.slice(-boxesMax);
  const first = logFrom + log.length - shown.length;
  return (
    <div class="raft">
      {role !== undefined && <b class={role}>{words[role]}</b>}
      {term !== undefined && `${role === undefined ? '' : ', '}${words.term}\u00a0${term}`}{' '}
      <span class={first > 1 ? 'log tail' : 'log'}>
        {first > 1 && `${first - 1} +`}
        {shown.map((entryTerm, at) => (
          <i key={at} class={first + at <= commit ? 'committed' : undefined} title={`index ${first + at}`}>
            {entryTerm}
          </i>
        ))}
      </span>
      {votedFor !== null && <div>{`${words.votedFor} ${truncated(String(votedFor), 30)}`}</div>}
    </div>
  );
}
