/** How the programs of a grading are kept from each other and from this machine. */
import { UsageError } from '../../contract/exit.ts';
import { sandboxName, whyNoSandbox } from '../../runtime/netns/machine.ts';

export interface Isolation {
  /** For reports. */
  readonly name: string;
  /** Flags of `jepsen`. */
  readonly flags: readonly string[];
}

/** Throws UsageError where there is no sandbox, and nobody has said that it may go without. */
export function isolationHere(isUnsafe: boolean): Isolation {
  if (isUnsafe) return { name: 'none', flags: [] };
  const why = whyNoSandbox();
  if (why === null) return { name: sandboxName, flags: ['--network', 'netns', '--sandbox'] };
  throw new UsageError(
    `submitted programs cannot be run in a sandbox here: ${why}. ` +
      'If you trust them with your own permissions, add --unsafe-no-sandbox',
  );
}
