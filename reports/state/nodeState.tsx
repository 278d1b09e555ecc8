/**
 * Draws the state of one node: for Raft its role, term and log, and otherwise its fields. It needs only
 * `nodeStateStyle` and the palette, so any page can use it.
 */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import type { NodeState, RaftState } from '../../harness/contract/trace.ts';
import { truncated } from '../data/text.ts';
import { useWords } from '../page/language.ts';
import { Fields, fieldsStyle } from './fields.tsx';

/** Consecutive terms get distant hues. They repeat, so a box also shows its term as a number. */
const termHues = [265, 205, 35, 150, 325, 60];
const termColors = termHues.map((hue, at) => `.term-${at}{--term:hsl(${hue} 75% 48%)}`).join('');

export const nodeStateStyle = `${fieldsStyle}${termColors}
.raft{font-size:12px;line-height:1.4}
.raft .leader{color:var(--good)}
.raft .candidate{color:var(--undecided)}
.log{display:inline-flex;flex-wrap:wrap;gap:2px;align-items:center;vertical-align:middle;color:var(--muted)}
.log.tail{display:flex}
.log i{min-width:17px;padding:0 3px;border:1px dashed var(--ink);border-radius:3px;background:color-mix(in srgb,var(--term) 14%,var(--panel));box-shadow:inset 0 -3px var(--term);font:600 11px/18px system-ui,sans-serif;text-align:center;white-space:nowrap;color:var(--ink)}
.log .committed{border-style:solid;background:color-mix(in srgb,var(--term) 42%,var(--panel))}
.log sub{margin-left:.3em;font-size:.8em;font-weight:400;vertical-align:baseline}`;

export const logLegend: ByLanguage<string> = {
  en: 'Each box is a log entry, coloured by its term (t2). It is solid once the node knows that it is committed.',
  es: 'Cada casilla es una entrada del log, con el color de su término (t2). Es sólida cuando el nodo sabe que está confirmada.',
};

type Drawn = Pick<NodeState, 'state' | 'raft'>;

export function NodeStateView({
  now,
  before,
}: {
  readonly now: Drawn;
  /** Fields that differ from this earlier state are bold. */
  readonly before?: Drawn | undefined;
}): JSX.Element {
  const words = useWords(raftWords);
  const fields = <Fields json={now.state} before={before?.state} />;
  if (now.raft === undefined) return fields;
  const { commit } = now.raft;
  return (
    <>
      <RaftView raft={now.raft} boxesMax={8} />
      {commit !== undefined && (
        <div class="raft">
          {words.commit} {commit}
        </div>
      )}
      <details class="raft">
        <summary>{words.allFields}</summary>
        {fields}
      </details>
    </>
  );
}

export type RaftWords = Readonly<
  Record<NonNullable<RaftState['role']> | 'term' | 'votedFor' | 'commit' | 'index' | 'allFields', string>
>;

export const raftWords: ByLanguage<RaftWords> = {
  en: {
    leader: 'leader',
    candidate: 'candidate',
    follower: 'follower',
    term: 'term',
    votedFor: 'voted for',
    commit: 'commit',
    index: 'index',
    allFields: 'all fields',
  },
  es: {
    leader: 'líder',
    candidate: 'candidato',
    follower: 'seguidor',
    term: 'término',
    votedFor: 'votó por',
    commit: 'confirmado hasta',
    index: 'índice',
    allFields: 'todos los campos',
  },
};

/** The role, the term, the vote and the last entries of the log. */
export function RaftView({
  raft,
  boxesMax,
  termName,
}: {
  readonly raft: RaftState;
  readonly boxesMax: number;
  /** The model's own word for a term. */
  readonly termName?: string | undefined;
}): JSX.Element {
  const words = useWords(raftWords);
  const termWord = termName ?? words.term;
  const { role, term, votedFor = null, commit = 0, log = [], logFrom = 1, values = [] } = raft;
  const shown = log.slice(-boxesMax);
  const first = logFrom + log.length - shown.length;
  return (
    <div class="raft">
      {role !== undefined && <b class={role}>{words[role]}</b>}
      {term !== undefined && `${role === undefined ? '' : ', '}${termWord}\u00a0${term}`}{' '}
      <span class={first > 1 ? 'log tail' : 'log'}>
        {first > 1 && `${first - 1} +`}
        {shown.map((entryTerm, at) => (
          <LogBox
            key={at}
            index={first + at}
            term={entryTerm}
            termWord={termWord}
            value={values.at(at - shown.length)}
            isCommitted={first + at <= commit}
          />
        ))}
      </span>
      {votedFor !== null && <div>{`${words.votedFor} ${truncated(String(votedFor), 30)}`}</div>}
    </div>
  );
}

interface LogBoxProps {
  readonly index: number;
  readonly term: number;
  readonly termWord: string;
  readonly value: string | undefined;
  readonly isCommitted: boolean;
}

const valueLengthMax = 16;

export function LogBox({ index, term, termWord, value = '', isCommitted }: LogBoxProps): JSX.Element {
  const words = useWords(raftWords);
  const tag = `${termWord.charAt(0)}${term}`;
  const title = `${words.index} ${index}, ${termWord} ${term}${value && `: ${truncated(value, 80)}`}`;
  return (
    <i class={`term-${Math.abs(term) % termHues.length}${isCommitted ? ' committed' : ''}`} title={title}>
      {truncated(value, valueLengthMax)}
      {value === '' ? tag : <sub>{tag}</sub>}
    </i>
  );
}
