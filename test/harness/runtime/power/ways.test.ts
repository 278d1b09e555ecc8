/** One table of ways to save a file, under a real power loss and a simulated one. Neither may keep what the other loses. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { diskGap } from '../../../../harness/results/evidence/disks.ts';
import { launchOf } from '../../../../harness/guests/languages.ts';
import { Unsupported } from '../../../../harness/guests/machine.ts';
import { closeForkServers } from '../../../../harness/guests/python/language.ts';
import { Turns } from '../../../../harness/guests/turns.ts';
import { dataDirectory, VirtualProcess } from '../../../../harness/guests/virtualProcess.ts';
import { Disks } from '../../../../harness/runtime/power/disks.ts';
import { missingForPowerLoss } from '../../../../harness/runtime/power/unplug.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import type { Simulation } from '../../../../harness/simulator/simulation.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, withFiles } from '../../guests/python/running.ts';
import { ways, type Fate } from './ways.ts';

/** Python imports this at its start. The guest has no filter for an unknown processor. */
const otherProcessor = `import os\nreal = os.uname()\nos.uname = lambda: os.uname_result((*real[:4], "other"))`;

function commandOf(script: string): readonly string[] {
  return [script.endsWith('.py') ? pythonWith()! : 'node', script];
}

/** From the output of both lives. */
function fateIn(printed: string): Fate {
  assert.match(printed, /^found.*\nsaved\nfound.*\n$/);
  return printed.includes('kept') ? 'kept' : 'lost';
}

async function realFate(disks: Disks, disk: number, folder: string, script: string): Promise<Fate> {
  const data = join(folder, 'data');
  mkdirSync(data);
  const [program, ...args] = [
    ...disks.enter(disk, data),
    ...commandOf(script),
    data,
    join(folder, 'outside'),
  ];
  const live = (seconds: string): string => execFileSync(program, [...args, seconds], { encoding: 'utf8' });
  await disks.onReady(disk);
  const first = live('0');
  await disks.losePower(disk, 'cut', 1);
  const fate = fateIn(first + live('read'));
  const writes = await disks.writes(disk);
  const gap = diskGap([{ kind: 'disk-writes', node: 'n1', index: 0, timeNs: 0, problems: [], ...writes }]);
  return fate === 'kept' && gap !== undefined ? 'unknown' : fate;
}

async function simulatedFate(folder: string, script: string, env: Record<string, string>): Promise<Fate> {
  const command = commandOf(script);
  const [language] = launchOf({ command, folder });
  const scheduler = new Scheduler();
  const turns = new Turns();
  const args = [dataDirectory, `${folder}-outside`, '10'];
  let printed = '';
  const ignore = (): void => undefined;
  const stdout = (_: unknown, text: string): void => void (printed += text);
  const node = new VirtualProcess({
    node: nodeId(1),
    script,
    args,
    env,
    workingDirectory: folder,
    stdin: undefined,
    create: await language.load(script, { command, folder, env }),
    preempts: false,
    losesPower: true,
    prng: createPrng(1),
    simulation: { scheduler, hash: new TraceHash(), steps: 0, fail: ignore } as unknown as Simulation,
    transport: { started: ignore, ended: ignore, stdout },
    turns,
    trace: undefined,
    excusesExit: () => false,
  });
  node.start(ignore);
  scheduler.after(1e6, () => {
    node.kill('cut');
    args[2] = 'read';
    node.start(ignore);
  });
  try {
    await turns.run(() => scheduler.step());
    return fateIn(printed);
  } catch (error) {
    if (error instanceof Unsupported) return 'refused';
    throw error;
  } finally {
    node.discard();
    await closeForkServers();
  }
}

describe('a power loss after saving with', function () {
  this.timeout(60_000);
  let root = '';
  let disks: Disks;

  before(async function () {
    needs(this, [...missingForPowerLoss(), ...missingPython()]);
    root = mkdtempSync(join(tmpdir(), 'ordeal-ways-'));
    disks = await Disks.open(root, assert.ifError);
  });
  after(async () => {
    if (root === '') return;
    await disks.close();
    rmSync(root, { recursive: true, force: true });
  });

  for (const [disk, { title, program, real, simulated, withoutSeccomp }] of ways.entries()) {
    const [name, source] = program;
    it(`${title}: ${real} for real, ${simulated} in the simulator`, () =>
      withFiles({ [name]: source }, async (folder) => {
        const script = join(folder, name);
        assert.equal(await simulatedFate(folder, script, {}), simulated, 'simulated');
        assert.equal(await realFate(disks, disk, folder, script), real, 'real');
      }));

    if (withoutSeccomp === undefined) continue;
    it(`${title}: ${withoutSeccomp} in the simulator without seccomp`, () =>
      withFiles({ [name]: source }, async (folder) => {
        const fate = await withFiles({ 'sitecustomize.py': otherProcessor }, (site) =>
          simulatedFate(folder, join(folder, name), { PYTHONPATH: site }),
        );
        assert.equal(fate, withoutSeccomp);
      }));
  }
});
