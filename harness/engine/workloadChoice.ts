/** Chooses a run's workload, and rejects one that cannot run or cannot check the claim. Throws UsageError. */
import { guarantees } from '../contract/guarantee.ts';
import { message } from '../contract/messages/index.ts';
import type { OptionValues } from '../contract/system.ts';
import { workloadNamed, workloads } from '../../workloads/index.ts';
import { serviceOf } from '../client/profile.ts';
import { isObserver } from '../contract/action.ts';
import { choose, namesOf } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { Workload } from '../generator/workload.ts';
import { cannotCheckClaim } from '../results/claimCheckers.ts';
import { optionsForWorkload } from '../targets/modelOptions.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { isSupportedBy, needsOf, whyUnsupported, workloadsOf } from './workloadSupport.ts';

/** `isDirected`: a directed test has named the workload, which then need not suit the model's random runs. */
export function chooseWorkload(target: SystemUnderTest, settings: RunSettings, isDirected = false): Workload {
  const named = isDirected ? workloadNamed(settings.workload ?? '') : undefined;
  const builtIn = (): Workload => named ?? builtInWorkload(target, settings);
  return target.workloadFor?.(settings.workload, builtIn) ?? builtIn();
}

function builtInWorkload(target: SystemUnderTest, { workload, set = [] }: RunSettings): Workload {
  const { baseModel } = target;
  // Every simulated seed is planned, and trying all the other workloads would take 4 % of its time.
  const listed = workload !== undefined && baseModel.workloads.includes(workload) && workloadNamed(workload);
  if (listed) return listed;
  const profileOf = target.profile.bind(target);
  const supported = workloadsOf(baseModel, profileOf);
  const name = workload ?? defaultWorkload(target, supported, set);
  const unsupported = supported.some((one) => one.name === name) ? undefined : workloadNamed(name);
  if (unsupported === undefined) return choose(`${baseModel.name} workload`, supported, name);
  throw new UsageError(
    message('workload-not-run', {
      model: baseModel.name,
      name,
      why: whyUnsupported(baseModel, unsupported, profileOf)!,
      supported: namesOf(supported),
    }),
  );
}

/**
 * The first workload that can check a claimed guarantee with these options (a set cannot run the counter workload).
 * Failing that, the first that can check a consequence of the claim, as for queues.
 */
function defaultWorkload(
  target: SystemUnderTest,
  supported: readonly Workload[],
  set: readonly string[],
): string {
  const { model } = target;
  const candidates = supported.flatMap((workload) => {
    const options = optionsForWorkload(model, set, workload.name);
    return isSupportedBy(workload, target.profile(options))
      ? [{ workload, claim: model.claim(options) }]
      : [];
  });
  const chosen =
    candidates.find(({ workload, claim }) =>
      claim.guarantees.some((level) => workload.checker(level) !== null),
    ) ??
    candidates.find(
      ({ workload, claim }) =>
        !cannotCheckClaim(workload, claim) && workload.needs.flat().some((kind) => !isObserver(kind)),
    );
  return chosen?.workload.name ?? model.workloads[0] ?? '';
}

/** Options can remove operations: the gRPC service has no SQL, for example. The error names the option to change. */
export function requireSupported(target: SystemUnderTest, workload: Workload, options: OptionValues): void {
  const { model } = target;
  const isSupportedWith = (values: OptionValues): boolean => isSupportedBy(workload, target.profile(values));
  if (isSupportedWith(options)) return;
  const changed = model.options.filter(
    (option) => (options[option.name] ?? option.default) !== option.default,
  );
  const given = changed.map(({ name }) => `${name}=${options[name]}`).join(' ');
  const fixes = changed
    .filter((option) => isSupportedWith({ ...options, [option.name]: option.default }))
    .map((option) => `${option.name}=${option.default}`);
  throw new UsageError(
    message('workload-unsupported', {
      name: workload.name,
      needs: needsOf(workload),
      model: model.name,
      options: given === '' ? '' : message('with-options', { given }),
      advice: fixes.length === 0 ? '' : message('try-options', { fixes: message('or', { parts: fixes }) }),
    }),
  );
}

/** A run that cannot check any part of the claim would waste its time, or reach a wrong verdict. */
export function requireCheckable(target: SystemUnderTest, workload: Workload, options: OptionValues): void {
  const { name } = target.model;
  const claim = target.model.claim(options);
  const unsound = workload.whyUnsound?.(serviceOf(target.profile(options)), claim.guarantees) ?? null;
  if (unsound !== null)
    throw new UsageError(message('workload-unsound', { workload: workload.name, name, unsound }));
  if (!cannotCheckClaim(workload, claim)) return;
  const checkable = guarantees.filter((level) => workload.checker(level) !== null);
  const problem = message('claim-uncheckable', {
    name,
    guarantees: claim.guarantees.join(', '),
    workload: workload.name,
    checkable: checkable.join(', '),
  });
  const able = workloads.filter((other) => claim.guarantees.some((level) => other.checker(level) !== null));
  // A user's test may have only the operations of its own workload so far.
  const supported = able.filter((other) => isSupportedBy(other, target.profile(options)));
  const names = (supported.length > 0 ? supported : able).map((other) => other.name).join(', ');
  throw new UsageError(names === '' ? problem : message('workloads-for-claim', { problem, names }));
}
