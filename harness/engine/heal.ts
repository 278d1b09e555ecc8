/** Heals the hosts that a test file lists. */
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { healHost, type Healing } from '../runtime/hosts/heal.ts';
import { hostsOf } from '../targets/custom/hosts.ts';
import { loadDefinition } from '../targets/custom/load.ts';
import { loadedTarget } from '../targets/custom/target.ts';
import { planRun } from './plan.ts';

export type { Healing };

/** `set` has the test's options, as `name=value`. Throws UsageError. */
export async function healHostsOf(file: string, set: readonly string[]): Promise<readonly Healing[]> {
  const loaded = await loadDefinition(file);
  if (!('test' in loaded) || loaded.test.hosts === undefined)
    throw new UsageError(message('no-hosts', { file }));
  const { config } = planRun(loadedTarget(loaded, file, { set, network: 'loopback', faults: 'none' }));
  return Promise.all(hostsOf(loaded.test, config).map((host) => healHost(host, 'any')));
}
