/**
 * Explains why a submission that started cannot be checked: its API does not match the requests, or it never
 * responds.
 */
import type { NodeId } from '../../base/ids.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { joined, message, phrase, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { openingMsOf } from '../../faults/schedule.ts';
import { transportOf } from '../../contract/transport.ts';
import { serviceOf } from '../../client/profile.ts';
import type { Action } from '../../contract/action.ts';
import type { Op } from '../../contract/event.ts';
import type { Problem } from '../../contract/results.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import type { Run } from '../../contract/runtime.ts';
import { failureWarnings } from '../../results/failureWarnings.ts';
import { exitIn, failureCause } from '../../run/preflight/failureCause.ts';
import { Preflight as ApiCheck } from '../../run/preflight/preflight.ts';
import { apiProblem } from '../../run/preflight/problem.ts';
import { routesIn } from '../../run/preflight/routes.ts';
import { unreadBody } from '../../run/preflight/unreadBody.ts';
import {
  hasReadValue,
  keyNotSent,
  neverFound,
  valuesIn,
  valuesInText,
} from '../../run/preflight/unreadValues.ts';
import type { RunPaths } from '../../store/runFolder.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { Preflight, RunningCluster, RunPlan } from '../systemUnderTest.ts';
import { printedBy, sourcesIn } from './sources.ts';
import { readyMsOf } from '../deployment/deployment.ts';

const linesShown = 10;

const symptoms = {
  ended: {
    what: 'exits-on-request',
    hint: message('find-uncaught'),
  },
  mute: {
    what: 'mute',
    hint: message('finish-responses'),
  },
  rejecting: {
    what: 'only-errors',
    hint: message('see-doctor'),
  },
} as const;

const adapterFailed = {
  what: 'adapter-failed',
  hint: phrase`${message('adapter-threw')}; ${message('see-doctor')}`,
} as const;

export function submissionPreflight(
  { manifest, folder }: Submission,
  run: Run,
  { config, description, profile, workload }: RunPlan,
  paths: RunPaths,
): Preflight {
  const service = serviceOf(profile);
  const actionOf = (invocation: Op): Action => workload.action(invocation, service);
  const check = new ApiCheck({
    run,
    profile,
    entrances: description.roster.entrances,
    actionOf,
    printed: (node) => printedBy(paths.nodes, node),
    readyMs: readyMsOf(manifest),
    openingMs: openingMsOf(config.schedule),
  });

  const needed = workload.needs.find((kinds) => kinds.every((kind) => service.supports(kind))) ?? [];
  const isSatisfied = (history: readonly Op[]): boolean => check.understands(needed) && hasReadValue(history);

  function diagnose(history: readonly Op[], cluster: Pick<RunningCluster, 'url'>): Problem | null {
    const { mismatches, unresponsive: unresponsiveKind } = check;
    // A directed test may have contacted only the node that exited.
    if (unresponsiveKind !== null)
      return noSuccess(exitIn(history) === undefined ? unresponsiveKind : 'ended', history);
    if (mismatches.length > 0) {
      const isHttp = transportOf(config.options) === 'http';
      return apiProblem(mismatches, {
        manifest,
        profile,
        routes: sourcesIn(folder).flatMap(routesIn),
        urlOf: (node) => (isHttp ? cluster.url(node as NodeId) : null),
      });
    }
    if (!history.some(({ process, type }) => process !== 'nemesis' && type === 'ok'))
      return noSuccess('rejecting', history);
    const values = valuesIn(history, actionOf);
    if (!neverFound(values) || profile.isTranslated === true) return valuesInText(manifest, values);
    const sources = sourcesIn(folder);
    return (
      unreadBody(manifest.name, profile, history, sources, manifest.api) ??
      keyNotSent(manifest, profile, values, sources.flatMap(routesIn))
    );
  }

  function noSuccess(symptom: keyof typeof symptoms, history: readonly Op[]): Problem {
    const { what, hint } =
      profile.isTranslated === true && symptom !== 'ended' ? adapterFailed : symptoms[symptom];
    const output = printedBy(paths.nodes, 'n1' as NodeId).trimEnd();
    const lastLines = output === '' ? [message('no-output')] : output.split('\n').slice(-linesShown);
    const explanation = [
      message(what, { name: manifest.name, cause: failureCause(history) }),
      ...failureWarnings(history, profile, actionOf).map((line) => phrase`  ${line}`),
      phrase`  ${message('first-node-printed')}`,
      ...lastLines.map((line) => phrase`    ${line}`),
      phrase`  ${message('hint', { hint })}`,
    ];
    const exit = exitIn(history);
    const failure = exit?.failures?.get(exit.node);
    return withCoded({
      kind: 'no-answer',
      explanation: joined(explanation, '\n'),
      ...(failure && { failure }),
    });
  }

  return { run: check, diagnose: (...run) => withDoctor(diagnose(...run)), isSatisfied };
}

function withDoctor(problem: Problem | null): Problem | null {
  if (problem?.kind !== 'api') return problem;
  const hint = message('hint', { hint: message('see-doctor') });
  return withCoded({ ...problem, explanation: phrase`${phraseOf(problem, problem.explanation)}\n  ${hint}` });
}

/** A program that misparses its peer list runs as independent stores, which would explain any resulting violation. */
export function unusedLinkWarnings(
  { ports }: Manifest,
  traffic: readonly LinkTraffic[],
  network?: NetworkKind,
): readonly Phrase[] {
  if (
    traffic.some(({ passed, held, dropped, delayed, reset }) => passed + held + dropped + delayed + reset > 0)
  )
    return [];
  const hint = ports === undefined ? message('check-peer-format') : message('check-dialled');
  const limit = network === 'links' ? message('second-port') : '';
  return [message('never-connected', { hint, limit })];
}
