/** The names by which a user knows the nodes: their role in a test, or the id that their program was given. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Manifest } from '../../harness/contract/submission.ts';
import { visible } from '../data/text.ts';

/** Returns undefined for a node whose own name says no more than `n2`. */
export type OwnNames = (node: string) => string | undefined;

export function ownNamesOf({ system, submission }: Pick<RunConfig, 'system' | 'submission'>): OwnNames {
  const roles = Object.entries(system?.roles ?? {});
  const template = submission && idTemplateOf(submission.manifest);
  return (node) => {
    const number = Number(node.slice(1));
    const id = template?.replaceAll('{id}', String(number)).replaceAll('{index}', String(number - 1));
    if (id === undefined) return roles.find(([, nodes]) => nodes.includes(node))?.[0];
    if (id === node || id === String(number)) return undefined;
    return /^\d+$/.test(id) ? `id ${id}` : id;
  };
}

/** The value of the flag or variable that names a node, as in `--id {index}` and `NODE_ID=node_{id}`. */
function idTemplateOf({ run, env = {}, leader, proxy }: Manifest): string | undefined {
  // These processes have commands of their own.
  if (leader !== undefined || proxy !== undefined) return undefined;
  const settings = [run, Object.entries(env).flat()].flat().join(' ');
  return /(?:^|[ _-])(?:node)?(?:id|name)[ =]([\w-]*\{(?:id|index)\}[\w-]*)(?: |$)/i.exec(settings)?.[1];
}

/** Adds each node's own name where the text first mentions it: `n2 (cache)`. Quoted values are left alone. */
export function withOwnNames(text: string, names: OwnNames): string {
  const seen = new Set<string>();
  return text.replaceAll(/"[^"]*"|\bn\d+\b/g, (word) => {
    const own = word.startsWith('"') || seen.has(word) ? undefined : names(word);
    seen.add(word);
    return own === undefined ? word : `${word} (${visible(own, 40)})`;
  });
}
