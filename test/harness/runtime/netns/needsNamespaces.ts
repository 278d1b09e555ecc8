/** Skips a test where network namespaces are unavailable. */
import { whyNoNamespaces } from '../../../../harness/runtime/netns/machine.ts';
import { needs } from '../../../programs.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';

export function needsNamespaces(context: Mocha.Context): void {
  const why = whyNoNamespaces();
  needs(context, why === null ? [] : [`network namespaces; ${inEnglish(why)}`]);
}
