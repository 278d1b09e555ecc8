/** Chooses a run's faults from those that the target survives and the runtime can inject. */
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import type { Placement, RuntimeAbilities } from '../contract/injection.ts';
import { hookedFault } from '../contract/memberHooks.ts';
import { inEnglish, joined, message, type Phrase } from '../contract/messages/index.ts';
import type { DeclaredFault } from '../contract/schedule.ts';
import type { OptionValues, System } from '../contract/system.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import { customFault } from '../faults/custom.ts';
import { faultNamed, faults as builtInFaults, faultsDefault, survivedBy } from '../faults/index.ts';
import { faultsSurvived } from '../faults/survival.ts';
import { Unsupported } from '../guests/machine.ts';
import type { RunPlan } from '../targets/systemUnderTest.ts';
import { choose } from '../text/choice.ts';
import { meantFault } from '../contract/ownFaultName.ts';

/** The part of a `SystemUnderTest` that faults depend on. */
export interface FaultTarget extends Placement {
  readonly model: System;
}

/** The faults that the target claims to survive and that the runtime can inject on this machine. */
export function applicableFaults(
  target: FaultTarget,
  options: OptionValues,
  runtime: RuntimeAbilities,
): readonly string[] {
  return survivedBy(target.model, options).filter((fault) => isInjectable(fault, target, runtime));
}

/** The same for a run that has been planned. */
export function describedFaults(
  target: Placement,
  description: SystemDescription,
  runtime: RuntimeAbilities,
): readonly string[] {
  return faultsSurvived(description).filter((fault) => isInjectable(fault, target, runtime));
}

/** The faults that a database or a user's test could have had besides `tried`, including those that must be named. */
export function untriedFaults(
  target: FaultTarget,
  { options, nodes }: Pick<RunConfig, 'options' | 'nodes'>,
  runtime: RuntimeAbilities,
  tried: readonly string[],
): readonly string[] {
  const known = new Set([...survivedBy(target.model, options), 'disk']);
  if (hasMemberHooks(target.model, nodes)) known.add(hookedFault);
  return [...known].filter((fault) => !tried.includes(fault) && isInjectable(fault, target, runtime));
}

/** Warns that a program's claim to survive power loss cannot be tested, and says what is missing. */
export function missingPowerLoss(
  { target, description, config }: Pick<RunPlan, 'description' | 'config'> & { readonly target: FaultTarget },
  runtime: RuntimeAbilities,
): readonly Phrase[] {
  if (description.durability.value !== 'power-loss' || config.test !== undefined) return [];
  const why = whyNotInjectable('disk', target, runtime);
  return why === undefined ? [] : [message('power-loss-left-out', { why })];
}

export function isInjectable(fault: string, target: Placement, runtime: RuntimeAbilities): boolean {
  return whyNotInjectable(fault, target, runtime) === undefined;
}

/** A user's own faults bring their code, so every runtime that runs the test can inject them. */
export function whyNotInjectable(
  fault: string,
  target: Placement,
  runtime: RuntimeAbilities,
): Phrase | undefined {
  const kind = faultNamed(fault)?.kind;
  return kind && (runtime.whyNotInjectable(kind, target) ?? runtime.whyNotHere(kind, target));
}

/** Replaces a usual fault by the listed ones of its kind, if it is not among them. A program that lists `stop` is not killed. */
export function asListed(usual: readonly string[], listed: readonly string[] = []): readonly string[] {
  return usual.flatMap((fault) => {
    const alike = listed.filter((other) => faultNamed(other)?.kind === faultNamed(fault)?.kind);
    return alike.length === 0 || alike.includes(fault) ? [fault] : alike;
  });
}

/** Resolves `--faults`. Faults that the system does not claim to survive are injected only if they are named. */
export function chooseFaults(
  text: string | undefined,
  applicable: readonly string[],
  model: System,
  usual: readonly string[] = faultsDefault,
): readonly string[] {
  const known = [...builtInFaults, ...(model.customFaults ?? []).map(customFault)];
  if (text === undefined) return model.faultsDefault ?? usual.filter((fault) => applicable.includes(fault));
  if (text === 'none') return [];
  if (text === 'all') return known.map(({ name }) => name).filter((name) => applicable.includes(name));
  const names = text.split(',').map((name) => meantFault(name.trim(), model.customFaults));
  return [...new Set(names.map((name) => choose('fault', known, name).name))];
}

/** Throws UsageError. `name` is how the user knows the target. */
export function requireInjectable(
  faults: readonly string[],
  target: FaultTarget,
  runtime: RuntimeAbilities,
  name: string,
): void {
  const byReason = new Map<string, { readonly why: Phrase; readonly some: string[] }>();
  for (const fault of faults) {
    const why = whyNotInjectable(fault, target, runtime);
    if (why === undefined) continue;
    const group = byReason.get(inEnglish(why)) ?? { why, some: [] };
    group.some.push(fault);
    byReason.set(inEnglish(why), group);
  }
  if (byReason.size === 0) return;
  const problems = [...byReason.values()].map(({ why, some }) =>
    message('not-injectable', { faults: some.join(', '), name, why }),
  );
  const { customFaults = [], membership, nodesDefault } = target.model;
  const available = builtInFaults
    .filter((fault) => isInjectable(fault.name, target, runtime) && (fault.kind !== 'members' || membership))
    .map((fault) => fault.name);
  if (runtime.callsMemberHooks && hasMemberHooks(target.model, nodesDefault)) available.push(hookedFault);
  throw new UsageError(
    message('available-faults', {
      problems: joined(problems, '; '),
      faults: [...available, ...customFaults].join(', ') || message('none'),
    }),
  );
}

/** Otherwise a run that was meant to change the membership would have no fault at all. Throws UsageError or Unsupported. */
export function requireMembership(
  faults: readonly DeclaredFault[],
  model: System,
  { options, nodes }: Pick<RunConfig, 'options' | 'nodes'>,
  runtime: RuntimeAbilities,
): void {
  const changing = faults.filter(({ fault }) => faultNamed(fault)?.kind === 'members');
  if (changing.length === 0) return;
  if (hasMemberHooks(model, nodes)) return requirePossibleWithHooks(changing, runtime);
  const where = whereMembersAreFixed(model, options);
  if (where === null) return;
  const names = new Set(changing.map(({ fault }) => fault));
  throw new UsageError(message('fixed-membership', { faults: [...names].join(', '), where }));
}

function hasMemberHooks({ memberHooks }: System, nodes: number): boolean {
  return memberHooks !== undefined && memberHooks.nodesAt(nodes).length > 0;
}

function requirePossibleWithHooks(changing: readonly DeclaredFault[], runtime: RuntimeAbilities): void {
  if (!runtime.callsMemberHooks) throw new Unsupported(message('hooks-need-processes'));
  if (changing.some(({ fault, params: { mode = 'remove' } }) => fault !== hookedFault || mode !== 'remove'))
    throw new UsageError(message('hooks-only-remove'));
}

function whereMembersAreFixed(model: System, options: OptionValues): Phrase | null {
  if (model.memberHooks !== undefined) return message('without-member-hooks', { name: model.name });
  if (model.membership === undefined) return message('in-model', { name: model.name });
  if (model.front?.of(options)) return message('behind-proxies');
  return model.survives(options).includes('members') ? null : message('under-these-options');
}
