/** Reads the `faults` of a user's test: names, built-in faults with parameters, and its own faults. */
import type { NodeId } from '../../base/ids.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Roles } from '../../contract/roster.ts';
import type { DeclaredFault } from '../../contract/schedule.ts';
import type { System } from '../../contract/system.ts';
import { entryProblem, unknownParameterProblem, unknownParameters } from '../../faults/entryEffect.ts';
import { faultOf, faults as builtInFaults } from '../../faults/index.ts';
import { choose } from '../../text/choice.ts';
import type { BuiltInFault, CustomFault, TestDefinition } from './defineTest.ts';
import { ownFaultName } from '../../contract/ownFaultName.ts';

type Listed = NonNullable<TestDefinition['faults']>[number];

function isOwn(fault: Listed): fault is CustomFault {
  return typeof fault !== 'string' && 'start' in fault;
}

export function ownFaults({ faults = [] }: TestDefinition): readonly CustomFault[] {
  // A fault may be an instance of a class, whose methods a copy would lack.
  return faults
    .filter(isOwn)
    .map((fault) =>
      ownFaultName(fault.name) === fault.name
        ? fault
        : (Object.create(fault, { name: { value: ownFaultName(fault.name) } }) as CustomFault),
    );
}

/** Throws UsageError. */
export function declaredFaults({ faults }: TestDefinition): Pick<System, 'faultsDefault' | 'declaredFaults'> {
  if (faults === undefined) return {};
  const names = faults.map((fault) => (isOwn(fault) ? ownFaultName(fault.name) : declared(fault).fault));
  return {
    faultsDefault: [...new Set(names)],
    declaredFaults: faults.flatMap((fault) => (isOwn(fault) ? [] : [declared(fault)])),
  };
}

function declared(listed: BuiltInFault | BuiltInFault['kind']): DeclaredFault {
  const { kind, durationMs, ...rest }: BuiltInFault = typeof listed === 'string' ? { kind: listed } : listed;
  return {
    fault: choose('fault', builtInFaults, kind).name,
    // As in a schedule file: without undefined values.
    params: JSON.parse(JSON.stringify(rest)) as DeclaredFault['params'],
    ...(durationMs !== undefined && { durationMs }),
  };
}

/** Throws UsageError if a fault's parameters do not fit this cluster. */
export function validateFaults(
  faults: readonly DeclaredFault[],
  nodes: readonly NodeId[],
  roles: Roles,
): void {
  for (const { fault: name, params } of faults) {
    if (Object.keys(params).length === 0) continue;
    const fault = faultOf({ fault: name });
    const [unknown] = unknownParameters(fault, params, nodes);
    const problem =
      unknown === undefined
        ? entryProblem(fault, { params, seed: '' }, nodes, roles)
        : unknownParameterProblem(fault, unknown, nodes);
    if (problem !== null) throw new UsageError(`the test's fault ${name} is invalid: ${problem}`);
  }
}
