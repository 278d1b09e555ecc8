/** Skips a test where sandboxes are unavailable. */
import { whyNoSandbox } from '../../../../harness/runtime/netns/machine.ts';
import { needs } from '../../../programs.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';

export function needsSandbox(context: Mocha.Context): void {
  const why = whyNoSandbox();
  needs(context, why === null ? [] : [`bubblewrap; ${inEnglish(why)}`]);
}
