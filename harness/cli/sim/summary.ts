/** What a campaign of simulated runs has shown: for a terminal, or as one JSON value. */
import { plural } from '../../../reports/data/format.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Validity } from '../../contract/verdict.ts';
import type { Summary } from '../../runtime/sim/summary.ts';
import { en } from '../../../reports/story/en.ts';
import { marked } from '../summary.ts';
import { simReproLine } from './plan.ts';
import type { CampaignOutcome, SimShard } from './shard.ts';

interface Campaigned extends CampaignOutcome {
  readonly shard?: SimShard | undefined;
}

/** So many failures are told in full; all of them are in the `--json` output. */
const failuresShown = 5;

/** Prints it, and sets the exit code that it asks for. */
export function printCampaign(campaign: Campaigned, isJson: boolean): void {
  process.stdout.write((isJson ? asJson : campaignSummary)(campaign));
  const valid = verdictOn(campaign.summary);
  process.exitCode = valid === 'unknown' ? exitCodes.unknown : valid ? exitCodes.valid : exitCodes.invalid;
}

/** Worst wins: a failure, then a seed without a verdict; a campaign in which nothing was judged has none either. */
function verdictOn({ failures, unknown, vacuous, seeds }: Summary): Validity {
  if (failures.length > 0) return false;
  return unknown > 0 || vacuous === seeds ? 'unknown' : true;
}

function asJson({ summary, seedsPerMinute, flags, shard }: Campaigned): string {
  const { seeds, unknown, vacuous, operations, hash, probes } = summary;
  const failures = summary.failures.map(({ seed, profile, kind, explanation }) => ({
    seed,
    profile,
    kind,
    explanation,
    repro: simReproLine(flags, { seed, profile }),
  }));
  const told = { seeds, failures, unknown, vacuous, operations, seedsPerMinute, hash, probes, shard };
  return `${JSON.stringify(told)}\n`;
}

/** The verdict and its proofs, then what was done. Seeds that were not judged are counted only where there are any. */
export function campaignSummary({ summary, seedsPerMinute, flags }: Campaigned): string {
  const { seeds, failures, unknown, vacuous, operations, hash, firstUnknown } = summary;
  const lines = [
    headline(summary),
    ...failures
      .slice(0, failuresShown)
      .flatMap((failure) => [
        `  seed ${failure.seed} (${failure.profile}): ${failure.kind}`,
        ...failure.explanation.split('\n').map((line) => `    ${line}`),
        `    ${simReproLine(flags, failure)}`,
      ]),
    ...(failures.length > failuresShown ? [`  … and ${failures.length - failuresShown} more`] : []),
    ...(firstUnknown === null ? [] : [`  seed ${firstUnknown.seed} is undecided: ${firstUnknown.reason}`]),
  ];
  const counts = [
    plural(seeds, 'seed'),
    plural(operations, 'operation'),
    `${seedsPerMinute} seeds/min`,
    ...(unknown > 0 ? [`${unknown} undecided`] : []),
    ...(vacuous > 0 ? [`${vacuous} with nothing to judge`] : []),
  ];
  return [...lines, `  ${counts.join(', ')}`, `hash ${hash}`, ''].join('\n');
}

function headline(summary: Summary): string {
  const { failures, seeds, vacuous } = summary;
  const valid = verdictOn(summary);
  if (valid === 'unknown') return marked(valid, en.headline.undecided());
  return valid
    ? marked(valid, `no violation found in ${plural(seeds - vacuous, 'seed')}`)
    : marked(valid, `${failures.length} of ${plural(seeds, 'seed')} failed`);
}
