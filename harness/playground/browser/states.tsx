/** The state of each node, one below the other, so that logs and versions can be compared. */
import type { JSX } from 'preact';
import { RaftView } from '../../../reports/state/nodeState.tsx';
import { classes } from './controls.tsx';
import type { ClusterProps } from './ring.tsx';

export function States({ player, view: { nodes } }: ClusterProps): JSX.Element {
  const { words, playground } = player;
  const blamed = playground.verdict.results.internalFailure?.node;
  return (
    <ul class={classes('states', nodes.length > 3 && 'dense')}>
      {nodes.map(({ id, condition, raft, termName, fields }) => (
        <li key={id} class={classes(condition, id === blamed && 'blamed')}>
          <button
            aria-pressed={player.node === id && player.lesson === null}
            title={condition === 'up' ? undefined : words[condition]}
            onClick={() => player.set({ node: id, message: null })}
          >
            {id}
          </button>
          {raft && <RaftView raft={raft} boxesMax={4} termName={termName && words[termName]} />}
          <dl class="fields">
            {Object.entries(fields).map(([name, text]) => (
              <div key={name}>
                <dt>{name}:</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
          {raft === undefined && Object.keys(fields).length === 0 && <span class="note">{words.empty}</span>}
        </li>
      ))}
    </ul>
  );
}
