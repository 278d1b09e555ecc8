/** Checks that a program's hard-coded layout fits the cluster that an item runs. */
import { models } from '../../../nodes/index.ts';
import type { RubricItem, Text } from '../../contract/grading.ts';
import { inEveryLanguage, joined, message } from '../../contract/messages/index.ts';
import type { Manifest } from '../../contract/submission.ts';
import { nodesMinDefault } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { nodesDefault } from '../../targets/submission/asModel.ts';
import { manifestProblems } from '../../targets/submission/manifest.ts';

/** A teacher's function runs on a cluster of any size. */
function nodesNeededBy(name: string): number {
  const test = directedTestNamed(name);
  return test === undefined ? 1 : (test.nodesMin ?? nodesMinDefault);
}

/** Why the item's trials cannot start. `manifest` is the graded one, and `fixedNodes` the size that the rubric states. */
export function conflictWith(
  manifest: Manifest,
  fixedNodes: number | undefined,
  { tests = [] }: RubricItem,
): Text | undefined {
  const needed = tests.map(nodesNeededBy);
  const nodes = fixedNodes ?? Math.max(manifest.nodes ?? nodesDefault, ...needed);
  const problems = joined(manifestProblems({ ...manifest, nodes }, models), '; ');
  if (problems === '') return undefined;
  const isEnlarged = fixedNodes === undefined && nodes > (manifest.nodes ?? nodesDefault);
  const larger = tests.filter((_, at) => isEnlarged && needed[at] === nodes && nodes > nodesMinDefault);
  const named = larger.length > 0 ? ` (${larger.join(', ')})` : '';
  return inEveryLanguage(message('rubric-conflict', { nodes, model: manifest.model, named, problems }));
}
