/** The manifest before any trial: from the user's command, or from a compose file. */
import { basename, normalize, resolve } from 'node:path';
import { models } from '../../nodes/index.ts';
import type { JsonObject } from '../base/json.ts';
import { UsageError } from '../contract/exit.ts';
import type { BuiltInApi, Candidates } from '../contract/initTrial.ts';
import type { ReplyFacts } from '../contract/protocol.ts';
import type { Manifest } from '../contract/submission.ts';
import { parseCommand } from '../text/commandText.ts';
import { manifestProblems, manifestSchemaProblems } from '../targets/submission/manifest.ts';
import { sourcesIn } from '../targets/submission/sources.ts';
import { joined, message, phrase, phraseOfError, type Phrase } from '../contract/messages/index.ts';
import { clusterOf } from './compose/cluster.ts';
import { readServices } from './compose/services.ts';
import { unfollowedIn } from './compose/unfollowed.ts';
import { portsIn } from './demonstration/pasted.ts';
import type { Layout } from './layout.ts';
import { Project } from './project.ts';
import type { Fact, Proposal } from './protocol/proposals.ts';

export interface InitSettings
  extends ReplyFacts, Partial<Pick<Manifest, 'model' | 'nodes' | 'ports' | 'hosts'>> {
  /** Command lines, as typed in a shell. */
  readonly run?: string;
  readonly build?: string | undefined;
  /** A demonstration: the commands that start the whole cluster, and those that write a key and read it. */
  readonly start?: readonly string[];
  readonly client?: readonly string[];
  /** Used if there is no `run` or `start`. Relative to the program's folder. */
  readonly compose?: string;
  /** If undefined, the trial finds out. */
  readonly inMemory?: boolean;
  /**
   * Set for a student's program, which runs only in the sandbox. The manifest is written to `file`. Adapters are tried in
   * `trialFolder`, where no import can resolve to a file of the program.
   */
  readonly description?: { readonly file: string; readonly trialFolder: string };
}

export interface Draft {
  readonly manifest: Manifest;
  /** The draft in which the node that the user wrote to leads. The others may be replicas that keep a write to themselves. */
  readonly reordered?: Draft;
  readonly settings: InitSettings;
  /** Where to look for routes. */
  readonly sources: readonly string[];
  /** The requests of a demonstration, which replace the search in the sources. */
  readonly candidates?: Candidates | undefined;
  /** The built-in APIs that the program seemed to have, until a trial showed otherwise. */
  readonly refuted?: readonly BuiltInApi[];
  /** Why no mapping can describe the demonstrated client. */
  readonly unmappable?: Phrase | undefined;
  /** For the case that no mapping works. */
  readonly proposal?: Proposal | undefined;
  /** Those of the proposal that is in the manifest. */
  readonly facts?: readonly Fact[];
  readonly otherPorts?: Layout['otherPorts'];
  readonly published?: Layout['published'];
  /** The manifest was there already, with an adapter or a `protocol`. */
  readonly isResumed?: boolean;
  /** The `RUN` steps of its Dockerfiles. */
  readonly steps?: readonly string[];
  readonly notes: readonly Phrase[];
}

/** Moves the proposal, if there is one, into the manifest. Throws UsageError. */
export function withProposal({ proposal, ...draft }: Draft): Draft {
  if (proposal === undefined) return draft;
  const { manifest, settings } = draft;
  const hasSiblings = proposal.hasSiblings && (settings.model ?? 'eventual') === 'eventual';
  const claim = hasSiblings && { model: 'eventual', options: { resolve: 'siblings' } };
  const protocol = { ...proposal.protocol, ...manifest.protocol };
  return { ...draft, manifest: checked({ ...manifest, ...claim, protocol }), facts: proposal.facts };
}

/** Throws UsageError. */
export function draftOf(folder: string, settings: InitSettings): Draft {
  const { run, compose = '' } = settings;
  if (run !== undefined) {
    const sources = sourcesIn(folder);
    const { ports, hosts, nodes = ports?.length } = settings;
    const { command, env } = parseCommand(run);
    const fields = {
      ...(nodes !== undefined && { nodes }),
      run: command,
      ...(Object.keys(env).length > 0 && { env }),
      ...(hosts && { hosts }),
      ...(ports && { ports }),
    };
    return { manifest: manifestOf(folder, { fields }, sources, settings), settings, sources, notes: [] };
  }
  if ((settings.nodes ?? settings.ports ?? settings.hosts) !== undefined)
    throw new UsageError(message('compose.needs-run', { file: compose }));
  const unfollowed = unfollowedIn(new Project(folder), normalize(compose), Object.keys(process.env));
  try {
    const draft = composeDraft(folder, compose, settings);
    return { ...draft, notes: [...draft.notes, ...unfollowed] };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const advice = message('compose.refused');
    throw new UsageError(joined([phrase`${compose}: ${phraseOfError(error)}`, ...unfollowed, advice], '\n'));
  }
}

function composeDraft(folder: string, file: string, settings: InitSettings): Draft {
  const project = new Project(folder);
  const fromShell = new Set<string>();
  const shell = (name: string): string | undefined => {
    if (name === 'PWD') return '.';
    if (settings.description !== undefined || !Object.hasOwn(process.env, name)) return undefined;
    fromShell.add(name);
    return process.env[name];
  };
  const services = readServices(project, project.pathOf('.', file), shell);
  const cluster = clusterOf(project, services, portsIn(settings.client ?? []));
  const { sources, steps, notes, published } = cluster;
  const manifest = manifestOf(folder, cluster, sources, settings);
  const shellNotes =
    fromShell.size === 0 ? [] : [message('compose.from-shell', { names: [...fromShell].join(', ') })];
  return { manifest, settings, sources, steps, published, notes: [...notes, ...shellNotes] };
}

/** Throws UsageError. */
export function manifestOf(
  folder: string,
  { fields, compile = [], arrange = [], hasLeader = false }: Pick<Layout, 'fields'> & Partial<Layout>,
  sources: readonly string[],
  settings: InitSettings,
): Manifest {
  const {
    model = likelyModel(sourcesFor(folder, fields.run, sources), hasLeader),
    build,
    inMemory,
  } = settings;
  // The user's build replaces that of a Dockerfile, but not what the user's own start commands compile.
  const steps = build === undefined || settings.start !== undefined ? [...compile, ...arrange] : arrange;
  const script =
    steps.length === 0 ? build : [...(build === undefined ? [] : [`(${build})`]), ...steps].join(' && ');
  return checked({
    ...{ name: basename(resolve(folder)), model },
    ...(inMemory === true && { durable: false }),
    ...(script !== undefined && { build: buildCommand(script) }),
    ...fields,
  });
}

/** A folder may hold several versions of a program. Raft in the others says nothing about a script that never names it. */
function sourcesFor(folder: string, command: readonly string[], all: readonly string[]): readonly string[] {
  const scripts = command
    .join(' ')
    .split(' ')
    .filter((word) => /^[\w-]+\.\w+$/.test(word));
  const named = scripts.flatMap((script) => sourcesIn(resolve(folder, script)));
  return named.length === 0 || named.some((source) => /raft|vote|syncobj/i.test(source)) ? all : named;
}

/** A program that imports one of these has no elections in its own sources. */
const raftLibrary =
  /hashicorp\/raft"|etcd[\w./-]*\/raft(\/v\d)?"|lni\/dragonboat|^(from|import) (pysyncobj|raftos)\b|^import (org\.apache\.ratis|com\.alipay\.sofa\.jraft)\.|^use (openraft|async_raft)::/m;

function likelyModel(sources: readonly string[], hasLeader: boolean): string {
  const mentions = (pattern: RegExp): boolean => sources.some((source) => pattern.test(source));
  if (mentions(raftLibrary)) return 'raft';
  if (mentions(/request.?vote|voted.?for/i) && mentions(/append.?entr|commit.?index/i)) return 'raft';
  return hasLeader ? 'leader-follower' : 'eventual';
}

/** Throws UsageError. */
export function checked(manifest: Manifest): Manifest {
  const malformed = manifestSchemaProblems(manifest as unknown as JsonObject);
  const problems = malformed.length > 0 ? malformed : manifestProblems(manifest, models);
  if (problems.length > 0) throw new UsageError(joined(problems, '\n  '));
  return manifest;
}

/** `env` in submission.json applies only to the nodes. */
export function buildCommand(text: string): readonly string[] {
  const { command, env } = parseCommand(text);
  return Object.keys(env).length === 0 ? command : ['sh', '-c', text];
}
