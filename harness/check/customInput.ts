/**
 * Builds the check input for a user's own spec and checkers. Checking a run folder never executes a file that the
 * folder names.
 */
import { UsageError } from '../contract/exit.ts';
import { claimPlan } from '../results/claimPlan.ts';
import { shellQuote } from '../text/shellQuote.ts';
import type { History } from '../history/columns/history.ts';
import { renamed } from '../history/operationNames.ts';
import { defineSpec } from '../specs/define.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { inTermsOf } from '../verdict/check.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import type { InputOptions } from './options.ts';
import type { Recording } from './recording.ts';

interface CustomInput {
  readonly recording: Recording;
  readonly options: InputOptions;
  readonly spec: SequentialSpec;
  readonly history: History;
  readonly plan: CheckPlan;
  readonly warnings: readonly string[];
}

/** Undefined if a built-in spec applies. Throws UsageError. */
export function customInputOf(recording: Recording, options: InputOptions): CustomInput | undefined {
  const { config, path, run } = recording.source;
  const { ownChecks, mapping, guarantee } = options;
  const history = renamed(recording.history, recording.mapped ? undefined : mapping.operations);
  // A placeholder for describing operations when there is no spec.
  const placeholderSpec = (): SequentialSpec =>
    defineSpec<null>({ name: 'custom', init: null, step: () => null });
  const common = { recording, options, history, warnings: recording.warnings };
  if (ownChecks === undefined) {
    if (run?.workload.isTestFunction) {
      const plan = claimPlan(run.workload, run.claim, guarantee === 'strongest' ? null : (guarantee ?? null));
      return { ...common, spec: placeholderSpec(), plan };
    }
    if (config?.system?.hasOwnChecks !== true || mapping.spec !== undefined) return undefined;
    const nothing = `this run has custom checks, and Ordeal runs their code only on request; pass --spec ${shellQuote(config.system.given)}`;
    return { ...common, spec: placeholderSpec(), plan: { ...noChecks, nothing } };
  }
  if (mapping.initial !== undefined)
    throw new UsageError(
      `${path}: --initial does not apply to a spec from a file; set the initial state in the spec's init instead`,
    );
  if (recording.isTimeless && guarantee !== 'sequential')
    throw new UsageError(
      `${path} has no invocation times, so your spec can only be checked for sequential consistency: pass --guarantee sequential`,
    );
  const { spec = placeholderSpec(), plan } = ownChecks(
    config,
    guarantee === 'strongest' ? undefined : guarantee,
  );
  return { ...common, spec, plan, ...(config === undefined && inTermsOf({ spec }, history)) };
}

const noChecks: CheckPlan = {
  levels: [],
  checkerOf: () => null,
  whyNot: () => 'there is no spec',
  always: [],
  measures: [],
  observers: [],
};
