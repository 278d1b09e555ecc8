/** Why a submission could not be judged, though it started: it does not understand its requests, or answers none of them. */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { transportOf } from '../../../nodes/kernel/transport.ts';
import { fieldsOf } from '../../../nodes/kernel/wire.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { serviceOf } from '../../client/profile.ts';
import type { Action } from '../../contract/action.ts';
import type { Op } from '../../contract/event.ts';
import type { Problem } from '../../contract/results.ts';
import type { Run } from '../../contract/world.ts';
import { failureWarnings } from '../../run/failureWarnings.ts';
import { Preflight } from '../../run/preflight/preflight.ts';
import { apiProblem } from '../../run/preflight/problem.ts';
import { routesIn } from '../../run/preflight/routes.ts';
import type { SilenceKind } from '../../run/preflight/silence.ts';
import { unreadBody } from '../../run/preflight/unreadBody.ts';
import type { RunFolder } from '../../run/runFolder.ts';
import { printedBy, sourcesIn } from './sources.ts';
import type { Plan } from '../../engine/plan.ts';

const linesShown = 10;

/** The run, ended early if nothing can come of it. */
export function lookAt(run: Run, plan: Plan, { paths }: RunFolder, readyMs: number): Preflight {
  const { config, model, profile } = plan;
  return new Preflight({
    run,
    profile,
    entrances: rosterOf(model, config.options, config.nodes).entrances,
    actionOf: actionsOf(plan),
    printed: (node) => printedBy(paths.nodes, node),
    readyMs,
  });
}

interface Ended {
  readonly look: Preflight;
  readonly history: readonly Op[];
  readonly urlOf: (node: string) => string;
  readonly folder: RunFolder;
}

const silences: Readonly<Record<SilenceKind | 'refusing', { readonly what: string; readonly hint: string }>> =
  {
    ended: {
      what: 'started, but ended by itself when it was asked',
      hint: 'look at the lines above: an error that nobody catches ends a program',
    },
    mute: {
      what: 'accepts connections, but answered nobody',
      hint: 'does every handler end its answer? If nodes need longer until they answer, say so with "readySeconds" in submission.json',
    },
    refusing: {
      what: 'answered no request with success',
      hint: 'ask a node by yourself, with curl, to see why it refuses',
    },
  };

/** Null where there is something to judge. */
export function problemOf(plan: Plan, { look, history, urlOf, folder }: Ended): Problem | null {
  const { submission } = plan.config;
  if (submission === undefined) return null;
  const { manifest } = submission;
  const { misunderstandings, nobodyAnswers } = look;
  if (nobodyAnswers === null && misunderstandings.length > 0) {
    const routes = sourcesIn(submission.folder).flatMap(routesIn);
    const isHttp = transportOf(plan.config.options) === 'http';
    return apiProblem(misunderstandings, {
      manifest,
      profile: plan.profile,
      routes,
      urlOf: (node) => (isHttp ? urlOf(node) : null),
    });
  }
  if (nobodyAnswers === null && history.some(({ process, type }) => process !== 'nemesis' && type === 'ok'))
    return unreadBody(manifest.name, plan.profile, history, sourcesIn(submission.folder));
  const actionOf = actionsOf(plan);
  const printed = printedBy(folder.paths.nodes, 'n1' as NodeId).trimEnd();
  // A directed test may have asked no other node than the one that ended.
  const hasEnded = nobodyAnswers !== null && exitIn(history) !== undefined;
  const { what, hint } = silences[hasEnded ? 'ended' : (nobodyAnswers ?? 'refusing')];
  return {
    kind: 'no-answer',
    explanation: [
      `${manifest.name} ${what}${causeIn(history)}`,
      ...failureWarnings(history, plan.profile, actionOf).map((line) => `  ${line}`),
      `  last lines that n1 printed:`,
      ...(printed === '' ? ['(nothing)'] : printed.split('\n').slice(-linesShown)).map(
        (line) => `    ${line}`,
      ),
      `  hint: ${hint}`,
    ].join('\n'),
  };
}

/** Of a program for Maelstrom whose nodes all ended before they answered anybody. */
export function allEnded({ config: { maelstrom } }: Plan, history: readonly Op[]): Problem {
  const { program = '', workload = '' } = maelstrom ?? {};
  const explanation = [
    `${program} ${silences.ended.what}${causeIn(history)}`,
    `  hint: does it speak the workload ${workload}? --workload names another one`,
  ].join('\n');
  return { kind: 'no-answer', explanation };
}

/** Why a node ended, or else what clients met instead of a whole answer: for those who see nothing but the first line. */
function causeIn(history: readonly Op[]): string {
  const { node, why } = fieldsOf(exitIn(history)?.value);
  if (typeof node === 'string' && typeof why === 'string') return ` (${node} ${why})`;
  const broken = history.find(({ error }) => error?.startsWith('connection broken: '));
  return broken?.error === undefined ? '' : ` (${broken.error})`;
}

function exitIn(history: readonly Op[]): Op | undefined {
  return history.find(({ process, f }) => process === 'nemesis' && f === 'node-exited');
}

function actionsOf({ workload, profile }: Plan): (invocation: Op) => Action {
  const service = serviceOf(profile);
  return (invocation) => workload.action(invocation, service);
}
