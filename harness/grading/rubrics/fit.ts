/** Fits a student's manifest to a rubric that sets another model or number of nodes. */
import { models } from '../../../nodes/index.ts';
import { orElse } from '../../base/orElse.ts';
import type { RubricItem, Text } from '../../contract/grading.ts';
import { inEveryLanguage, joined, message } from '../../contract/messages/index.ts';
import { checkOptions } from '../../contract/options.ts';
import type { Manifest } from '../../contract/submission.ts';
import { nodesMinDefault } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { nodesDefault } from '../../targets/submission/asModel.ts';
import { manifestProblems } from '../../targets/submission/manifest.ts';

/** The default profile of a model that stores registers. */
const routesOf = (model: string): string => (model === 'quorum' ? 'quorum' : 'key-value');

/** The fields that must change for the manifest to describe the same program under the model `name`. */
export function fieldsUnderModel(manifest: Manifest, name: string): Partial<Manifest> {
  const { options, api, transport = 'http', proto } = manifest;
  const model = models.find((one) => one.name === name);
  if (model === undefined || name === manifest.model) return {};
  const accepted = Object.entries(options ?? {}).filter(([option, value]) =>
    orElse(() => {
      checkOptions(model, { [option]: value });
      return true;
    }, false),
  );
  // A mapping lists only what differs from its own model's routes.
  const isMapped = typeof api === 'object' && transport === 'http' && proto === undefined;
  const profile = routesOf(manifest.model);
  const losesRoutes = isMapped && profile !== routesOf(name) && ![name, manifest.model].includes('crdt');
  return {
    ...(options && { options: Object.fromEntries(accepted) }),
    ...(losesRoutes && { api: { profile, ...api } }),
  };
}

/** A teacher's function runs on a cluster of any size. */
function nodesNeededBy(name: string): number {
  const test = directedTestNamed(name);
  return test === undefined ? 1 : (test.nodesMin ?? nodesMinDefault);
}

/** Why the item's trials cannot start. `manifest` has the rubric's overrides, except for its `nodes`. */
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
