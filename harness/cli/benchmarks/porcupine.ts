/** `npm run bench:porcupine`: `check` against Porcupine on the logs of its own tests, side by side. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { Command } from 'commander';
import { median } from '../../bench/statistics/median.ts';
import { duration } from '../../bench/checkers/table.ts';
import { benchPorcupine, logsOf, type PorcupineRound } from '../../bench/porcupineBench.ts';
import type { Times } from '../../bench/timedProcess.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import { wholeNumber } from '../flagValues.ts';
import { ownCommand } from '../ownCommand.ts';

interface Flags {
  readonly rounds: number;
  readonly json?: boolean;
}

export function benchPorcupineCommand(): Command {
  return new Command('bench:porcupine')
    .description('time of check beside that of Porcupine, a checker in Go, on the same logs of etcd')
    .argument('<checkout>', 'a checkout of github.com/anishathalye/porcupine')
    .option('--rounds <n>', 'rounds of each, in turn; the median counts', wholeNumber(1, 100), 5)
    .option('--json', 'one JSON value on stdout')
    .addHelpText('after', '\nExample:\n  npm run bench:porcupine -- ~/porcupine --rounds 9')
    .action((checkout: string, flags: Flags) => bench(resolve(checkout), flags));
}

const check = ownCommand('check');

async function bench(checkout: string, { rounds, json }: Flags): Promise<void> {
  const logs = logsOf(checkout);
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  const interruption = new AbortController();
  const { signal } = interruption;
  const interrupt = (): void => interruption.abort();
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    const onRound = ({ ordeal, porcupine }: PorcupineRound): void =>
      void process.stderr.write(`check ${timesOf(ordeal)}; Porcupine ${timesOf(porcupine)}\n`);
    const measured = await benchPorcupine({ check, checkout, logs, rounds, folder, signal, onRound });
    const summary = summaryOf(logs, measured);
    process.stdout.write(json ? `${JSON.stringify(summary)}\n` : conclusion(summary));
    refuseDisagreement(summary);
  } catch (error) {
    if (signal.aborted) throw new Interrupted('interrupted before all rounds were measured');
    throw error;
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    rmSync(folder, { recursive: true, force: true });
  }
}

/** What `--json` prints, harness/contract/schemas/benchPorcupine.schema.json. */
interface PorcupineSummary {
  readonly logs: number;
  readonly rounds: number;
  readonly ordeal: Times;
  readonly porcupine: Times;
  /** Of the medians, those of `check` divided by those of Porcupine. */
  readonly ratio: { readonly wall: number; readonly cpu: number };
  readonly agree: boolean;
  /** Logs with two verdicts. */
  readonly disputed: readonly { readonly log: string; readonly ordeal: string; readonly porcupine: string }[];
}

export function summaryOf(logs: readonly string[], rounds: readonly PorcupineRound[]): PorcupineSummary {
  const ordeal = mediansOf(rounds.map((round) => round.ordeal));
  const porcupine = mediansOf(rounds.map((round) => round.porcupine));
  const disputed = logs.flatMap((log, at) => {
    const verdicts = rounds.map((round) => ({
      log: basename(log),
      ordeal: round.ordeal.verdicts[at] ?? '',
      porcupine: round.porcupine.verdicts[at] ?? '',
    }));
    return verdicts.filter((one) => one.ordeal !== one.porcupine).slice(0, 1);
  });
  return {
    logs: logs.length,
    rounds: rounds.length,
    ordeal,
    porcupine,
    ratio: { wall: ordeal.wallMs / porcupine.wallMs, cpu: ordeal.cpuMs / porcupine.cpuMs },
    agree: disputed.length === 0,
    disputed,
  };
}

function mediansOf(judged: readonly Times[]): Times {
  return {
    wallMs: median(judged.map(({ wallMs }) => wallMs)),
    cpuMs: median(judged.map(({ cpuMs }) => cpuMs)),
  };
}

function timesOf({ wallMs, cpuMs }: Times): string {
  return `${duration(wallMs)}, processor ${duration(cpuMs)}`;
}

function conclusion({ logs, rounds, ordeal, porcupine, ratio, agree }: PorcupineSummary): string {
  return [
    `check      ${timesOf(ordeal)}`,
    `Porcupine  ${timesOf(porcupine)}`,
    `check takes ${ratio.wall.toFixed(2)} of Porcupine's time, ${ratio.cpu.toFixed(2)} of its processor time (medians of ${rounds} rounds)`,
    `${agree ? 'the same verdicts' : 'DIFFERENT VERDICTS'} on ${logs} logs`,
    '',
  ].join('\n');
}

/** A fast answer that is wrong is worth nothing. */
function refuseDisagreement({ disputed }: PorcupineSummary): void {
  if (disputed.length === 0) return;
  const each = disputed.map(
    ({ log, ordeal, porcupine }) => `${log} (check ${ordeal}, Porcupine ${porcupine})`,
  );
  throw new HarnessError(`the verdicts differ: ${each.join(', ')}`);
}
