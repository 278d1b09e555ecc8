/** The names by which a user knows the nodes: their role in a test, or the id that their program was given. */
import type { RunConfig, TestedSystem } from '../../harness/contract/config.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Manifest } from '../../harness/contract/submission.ts';
import { visible } from '../data/text.ts';

/** Returns undefined for a node whose own name says no more than `n2`. */
export type OwnNames = (node: string) => string | undefined;

/** A run's config or its results. Only the config tells which nodes are a submission's proxies. */
export interface WithRoles {
  readonly system?: Pick<TestedSystem, 'roles'> | undefined;
  readonly submission?: RunConfig['submission'] | string;
  readonly nodes?: number;
}

/** The role of each node, if the system has several. A submission's nodes need no such name, unlike its proxies. */
export function rolesOf({ system, submission, nodes = Infinity }: WithRoles): OwnNames {
  const roles = Object.entries(system?.roles ?? {});
  const hasProxies = typeof submission === 'object' && submission.manifest.proxy !== undefined;
  return (node) =>
    hasProxies && Number(node.slice(1)) > nodes
      ? 'proxy'
      : roles.find(([, members]) => members.includes(node))?.[0];
}

export function ownNamesOf(config: WithRoles & Pick<RunConfig, 'submission'>): OwnNames {
  const { submission } = config;
  const roleOf = rolesOf(config);
  const template = submission && idTemplateOf(submission.manifest);
  return (node) => {
    const number = Number(node.slice(1));
    const id = template?.replaceAll('{id}', String(number)).replaceAll('{index}', String(number - 1));
    if (id === undefined) return roleOf(node);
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

/** Adds each node's own name where the text first mentions it: `n2 (cache)`. Quoted values and paths are left alone. */
export function withOwnNames(text: string, names: OwnNames): string {
  const seen = new Set<string>();
  return text.replaceAll(/"[^"]*"|(?<![/\\])\bn\d+\b(?![/\\])/g, (word) => {
    const own = word.startsWith('"') || seen.has(word) ? undefined : names(word);
    seen.add(word);
    return own === undefined ? word : `${word} (${visible(own, 40)})`;
  });
}

/** For display: names the roles in the warnings, and in the reasons for an unknown verdict. */
export function withRoleNames<Shown extends Pick<Results, 'warnings' | 'gaps' | 'checkers'>>(
  results: Shown,
  run: WithRoles,
): Shown {
  const roles = rolesOf(run);
  const named = (text: string): string => withOwnNames(text, roles);
  const checkers = Object.entries(results.checkers).map(([name, verdict]) => [
    name,
    verdict.reason === undefined ? verdict : { ...verdict, reason: named(verdict.reason) },
  ]);
  return {
    ...results,
    warnings: results.warnings.map(named),
    checkers: Object.fromEntries(checkers) as Results['checkers'],
    gaps: results.gaps.map((gap) => ({ ...gap, text: named(gap.text) })),
  };
}
