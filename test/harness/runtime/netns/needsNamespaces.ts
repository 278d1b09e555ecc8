/** For tests that only run where nodes can have networks of their own. */
import { whyNoNamespaces } from '../../../../harness/runtime/netns/machine.ts';
import { needs } from '../../../programs.ts';

export function needsNamespaces(context: Mocha.Context): void {
  const why = whyNoNamespaces();
  needs(context, why === null ? [] : [`network namespaces; ${why}`]);
}
