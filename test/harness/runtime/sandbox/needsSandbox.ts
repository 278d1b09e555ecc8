/** For tests that only run where programs can be put in a sandbox. */
import { whyNoSandbox } from '../../../../harness/runtime/netns/machine.ts';
import { needs } from '../../../programs.ts';

export function needsSandbox(context: Mocha.Context): void {
  const why = whyNoSandbox();
  needs(context, why === null ? [] : [`bubblewrap; ${why}`]);
}
