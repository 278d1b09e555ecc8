/** The model of a program that names none, such as a lock service. It claims nothing, so only test functions can test it. */
import { modelNamed } from '../../../nodes/index.ts';
import { noModelName } from '../../contract/submission.ts';
import type { System } from '../../contract/system.ts';
import { transportOption } from '../../contract/transport.ts';

export const noModel: System = {
  name: noModelName,
  summary: 'a program with an API of its own',
  nodesDefault: 3,
  api: 'operations',
  routes: [],
  workloads: [],
  options: [transportOption],
  bugs: [],
  leaderless: true,
  deduplicates: false,
  survives: () => [],
  claim: () => ({ guarantees: [], because: 'it names no model' }),
};

/** The model that a manifest names, if there is such a one. */
export function baseModelNamed(name: string): System | undefined {
  return name === noModelName ? noModel : modelNamed(name);
}
