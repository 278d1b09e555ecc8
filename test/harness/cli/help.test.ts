/** `--help` gives the default of each flag once, in readable form. */
import assert from 'node:assert/strict';
import { benchCommand } from '../../../harness/cli/bench/bench.ts';
import {
  benchCheckersCommand,
  benchHarnessCommand,
  benchMaelstromCommand,
  benchPorcupineCommand,
  benchSimCommand,
} from '../../../harness/cli/bench/self.ts';
import { checkCommand } from '../../../harness/cli/check/check.ts';
import { commandNamed } from '../../../harness/cli/commands.ts';
import { clusterCommand } from '../../../harness/cli/cluster/cluster.ts';
import { jepsenCommand } from '../../../harness/cli/jepsen/jepsen.ts';
import { nodeCommand } from '../../../harness/cli/cluster/node.ts';
import { simCommand } from '../../../harness/cli/sim/sim.ts';

const commands = [
  jepsenCommand,
  simCommand,
  checkCommand,
  nodeCommand,
  clusterCommand,
  benchCommand,
  benchCheckersCommand,
  benchHarnessCommand,
  benchMaelstromCommand,
  benchPorcupineCommand,
  benchSimCommand,
].map((make) => make());

describe('help', () => {
  it('does not mistake a property of Object for a command', async () => {
    await assert.rejects(commandNamed('constructor'), /unknown command/);
  });

  for (const command of commands) {
    it(`mentions each default once for ${command.name()}`, () => {
      const help = command.createHelp();
      for (const option of command.options) {
        const said = help.optionDescription(option);
        assert((said.match(/default/g) ?? []).length <= 1, `${option.flags}: ${said}`);
        assert.doesNotMatch(said, /default: (\[|\{|"")/, option.flags);
      }
    });
  }
});
