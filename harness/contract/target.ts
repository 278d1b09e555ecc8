/**
 * Describes the system under test from a stored config.json. Reports, results and reproduce commands work from stored
 * runs, where no live `SystemUnderTest` exists, so this is the only code outside the targets that distinguishes their
 * kinds.
 */
import type { NetworkKind, RunConfig } from './config.ts';
import { phraseOf, withCoded } from './messages/message.ts';
import type { Results } from './results.ts';

export interface TargetDescription {
  /** For titles. It may come from a user's file, so treat it as untrusted text. */
  readonly name: string;
  /** Label and value of the rows that identify it in a report. Its options belong with the last one. */
  readonly facts: readonly (readonly [label: string, value: string])[];
  /** The fields of results.json that identify it, besides `model`. */
  readonly resultFields: Pick<Results, 'submission' | 'system'>;
  /** The `jepsen` flags that select it, without dashes. */
  readonly flags: readonly (readonly [name: string, value: string])[];
  /** Arguments of the program, which follow `--`. */
  readonly args: readonly string[];
  readonly defaultNetwork: NetworkKind;
  /** Its default size, load and faults differ from those of other targets, so a reproduce command spells them out. */
  readonly hasOwnDefaults?: true;
  /** The program can see the path of the run folder, and must not learn the fault schedule from it. */
  readonly hidesSeed: boolean;
}

export type TargetConfig = Pick<RunConfig, 'model' | 'submission' | 'system' | 'maelstrom'>;

export function describeTarget({ model, submission, system, maelstrom }: TargetConfig): TargetDescription {
  const reference: TargetDescription = {
    name: model,
    facts: [['model', model]],
    resultFields: {},
    flags: [['model', model]],
    args: [],
    defaultNetwork: 'links',
    hidesSeed: false,
  };
  if (system !== undefined)
    return {
      ...reference,
      facts: [
        ...Object.entries(system.roles ?? {}).map(
          ([role, nodes]) => [`role ${role}`, nodes.join(', ')] as const,
        ),
        ['system', `${model} ${system.version ?? ''}`.trim()],
      ],
      resultFields: {
        system: withCoded({
          version: system.version,
          promise: phraseOf(system.claim, system.claim.because),
          ...(system.roles && { roles: system.roles }),
        }),
      },
      flags: [['system', system.given]],
      defaultNetwork: 'netns',
    };
  if (submission !== undefined) {
    const { folder, manifest, manifestFile, rules } = submission;
    return {
      ...reference,
      name: manifest.name,
      facts: [['submission', manifest.name], ...reference.facts],
      resultFields: { submission: manifest.name },
      flags: [
        ['submission', folder],
        ...optional('manifest', manifestFile),
        ...optional('rules', rules && JSON.stringify(rules)),
      ],
      hidesSeed: true,
    };
  }
  if (maelstrom === undefined) return reference;
  const { program, isSubmission, isBin, workload, topology, challenge, failIf = [], args } = maelstrom;
  return {
    ...reference,
    flags: [
      [isSubmission ? 'submission' : isBin ? 'bin' : 'maelstrom', program],
      ['workload', workload],
      ...optional('topology', topology === 'grid' ? undefined : topology),
      ...optional('challenge', challenge),
      ...failIf.map((threshold) => ['fail-if', threshold] as const),
    ],
    args,
    hasOwnDefaults: true,
  };
}

function optional(name: string, value: string | undefined): TargetDescription['flags'] {
  return value === undefined ? [] : [[name, value]];
}
