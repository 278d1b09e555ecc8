/**
 * Tells whether `sim` takes a command on this machine, without building or starting the program. What a program does only while
 * it runs, such as an unusual system call, can still be refused later.
 */
import { realpathSync } from 'node:fs';
import { message } from '../contract/messages/index.ts';
import type { SimFlags } from '../contract/simulation.ts';
import { javascript } from '../guests/javascript/language.ts';
import { Unsupported } from '../guests/machine.ts';
import { installation } from '../guests/native/installation.ts';
import { native } from '../guests/native/language.ts';
import { isSharedFolder } from '../guests/nodeFiles.ts';
import { nodeLaunchOf } from '../guests/nodeLaunch.ts';
import type { VirtualProgram } from '../guests/transport.ts';
import type { Plan } from '../engine/plan.ts';
import { withFallback } from './fallback.ts';
import { rethrowUnsupported } from './programCampaign.ts';
import { validate, type SimOptions } from './simulate.ts';
import { planTrial } from './trials/trialPlan.ts';
import { effectiveOptions } from './userOptions.ts';
import { openCampaign } from './workers.ts';

/** It loads a user's test file, so call it in a worker. Throws UsageError. */
export async function requireAccepted(flags: SimFlags): Promise<void> {
  const options = effectiveOptions(flags);
  validate(options);
  await withFallback(
    () => requireOpened(options),
    () => requireOpened({ ...options, native: true }),
  );
}

async function requireOpened(given: SimOptions): Promise<void> {
  const { campaign, options, program } = await openCampaign(given);
  const plan = planTrial(campaign, 0);
  if (program === undefined) return;
  await requireGuests(program, plan).catch((error: unknown) => rethrowUnsupported(error, options));
}

/** Throws Unsupported. */
async function requireGuests(program: VirtualProgram, { description, config }: Plan): Promise<void> {
  const { folder, isFolderGuessed } = program;
  const languages = description.roster.all.map((node) => nodeLaunchOf(program, node, config).language);
  // JavaScript is bundled. The other guests refuse a folder that they could not copy for each node.
  const needsOwnFolder = isFolderGuessed !== true && languages.some((language) => language !== javascript);
  if (needsOwnFolder && isSharedFolder(realpathSync(folder)))
    throw new Unsupported(message('native-in-shared-folder', { folder }));
  if (languages.includes(native)) await installation();
  await program.loadClient?.();
}
