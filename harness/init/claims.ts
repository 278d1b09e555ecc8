/** What a program may promise, in the words with which `init` asks for it and reports its own choice. Pure. */
import type { Manifest } from '../contract/submission.ts';

/** By model, strongest first, for a manifest without `options`. */
export const promises: Readonly<Record<string, string>> = {
  raft: 'reads are never stale, and the nodes elect a leader',
  'leader-follower': 'reads at the leader, the first node, are never stale',
  quorum: 'a read sees every completed write, as with R + W > N',
  causal: 'no client sees an effect before its cause',
  eventual: 'replicas converge, and no acknowledged write is lost',
  crdt: 'a counter converges, and no increment is lost',
};

/** For a model that `init` chose. */
export function claimNotes({ model, options }: Manifest): readonly string[] {
  if (model !== 'eventual' && options === undefined)
    return [`"model" is ${model}, which claims that ${promises[model]}. To claim less, pass --model`];
  const stronger = model === 'eventual' ? ['causal', 'quorum', 'leader-follower', 'raft'] : [model];
  return [
    `"model" is ${model}, and allows stale reads. It claims that ${promises['eventual']}`,
    'if your program promises more, run init again with --force and:',
    ...stronger.map((name) => `  --model ${name}: ${promises[name]}`),
  ];
}
