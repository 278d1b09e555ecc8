/** The process that checks a run while it goes on (../engine/violationWatch.ts). */
import { constants, setPriority } from 'node:os';
import { modelNamed } from '../../nodes/index.ts';
import type { Op } from '../contract/event.ts';
import { isViolatedSoFar } from '../engine/earlyEnd.ts';
import type { WatchTask } from '../engine/violationWatch.ts';
import { serveTasks } from '../engine/workerPool.ts';
import { StatusCheck } from '../targets/reference/statusCheck.ts';
import { runOf, storedModelOf } from './storedRun.ts';

const history: Op[] = [];
let statuses: StatusCheck | undefined;

function breaksInvariant({ config, description, statusFolder }: WatchTask): boolean {
  const model = modelNamed(config.model);
  if (statusFolder === undefined || model === undefined) return false;
  const { nodes, fronts } = description.roster;
  statuses ??= new StatusCheck({ folder: statusFolder, model, nodes, fronts });
  return statuses.advance(Infinity);
}

function showsViolation({ config, description, events }: WatchTask): boolean {
  const workload = runOf(config)?.workload;
  if (events === undefined || workload === undefined) return false;
  for (const event of events) history.push(event);
  const plan = { config, description, workload, model: storedModelOf(config) };
  return isViolatedSoFar(plan, { history, failure: null });
}

setPriority(constants.priority.PRIORITY_LOW);
serveTasks((task: WatchTask) => Promise.resolve(breaksInvariant(task) || showsViolation(task)));
