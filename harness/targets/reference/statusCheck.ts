/** Checks the statuses that real nodes have recorded (nodes/host/statusLog.ts), with the simulator's invariants. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { intactMark, type StatusLine } from '../../../nodes/host/statusLog.ts';
import type { NodeModel, Released } from '../../../nodes/kernel/model.ts';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { InvariantFindings } from '../../contract/state.ts';
import { watchInvariants, type InvariantWatch } from '../../simulator/invariants.ts';

export interface RecordedStatuses {
  readonly folder: string;
  readonly model: NodeModel;
  readonly fronts: readonly NodeId[];
}

interface NodeLine {
  readonly node: NodeId;
  readonly line: StatusLine;
}

/** A released status, or the failed assertion that ended a node. */
type NodeEvent = { readonly atNs: number } & (
  | Released<unknown>
  | { readonly node: NodeId; readonly why: string }
);

/** `startedNs` is the start of the history on the machine's monotonic clock. The nodes may still be running. */
export function checkStatuses(recorded: RecordedStatuses, startedNs: number): InvariantFindings {
  const { model, fronts } = recorded;
  const watch = watchInvariants(model, fronts);
  const tested = new Set<string>();
  const latest = new Map<NodeId, Released<unknown>>();
  const observe = (released: Released<unknown>): ReturnType<InvariantWatch> => {
    const { node, incarnation, status } = released;
    const previous = latest.get(node) ?? released;
    for (const invariant of modelOf(recorded, node).invariants)
      if (invariant.isTestedBy?.(released, previous) !== false) tested.add(invariant.name);
    latest.set(node, released);
    return watch(node, incarnation, status);
  };
  let failure: InvariantFindings['failure'] = null;
  for (const event of eventsIn(recorded)) {
    const { node, atNs } = event;
    const violation =
      'why' in event
        ? { name: 'crash', explanation: message('core-threw', { node, why: event.why }) }
        : observe(event);
    if (violation === null) continue;
    const { name: kind, explanation } = violation;
    failure = withCoded({ kind, node, timeNs: Math.max(0, atNs - startedNs), explanation });
    tested.add(kind);
    break;
  }
  const names = [...model.invariants, ...(model.front?.model.invariants ?? [])].map(({ name }) => name);
  return { failure, invariants: names.filter((name) => tested.has(name)) };
}

function modelOf({ model, fronts }: RecordedStatuses, node: NodeId): NodeModel {
  return fronts.includes(node) ? model.front!.model : model;
}

/** Ends where some node's record does, or where a disk was erased: the invariants assume that disks last. */
function* eventsIn(recorded: RecordedStatuses): Generator<NodeEvent> {
  const lives = new Map<
    NodeId,
    { incarnation: number; decode: ((encoded: unknown) => unknown) | undefined }
  >();
  for (const { node, line } of inOrderOfTime(recorded.folder)) {
    if (line.kind === 'full') return;
    if (line.kind === 'start') {
      const { incarnation } = line;
      if (incarnation <= (lives.get(node)?.incarnation ?? 0)) return;
      lives.set(node, { incarnation, decode: modelOf(recorded, node).statusCodec?.decoder() });
    } else if (line.kind === 'assertion') {
      yield { node, why: line.why, atNs: line.atNs };
    } else {
      const { incarnation, decode } = lives.get(node)!;
      yield { node, incarnation, status: decode?.(line.status) ?? line.status, atNs: line.atNs };
    }
  }
}

function* inOrderOfTime(folder: string): Generator<NodeLine> {
  // The files are read one after another, so only their lines up to this moment are all there.
  const endNs = Number(process.hrtime.bigint());
  const cursors = orElse(() => filesIn(folder), []).map(({ node, text }) => {
    const rest = linesIn(text);
    return { node, rest, line: rest.next().value };
  });
  const timeOf = ({ line }: (typeof cursors)[number]): number => line?.atNs ?? Infinity;
  while (cursors.some((cursor) => timeOf(cursor) <= endNs)) {
    const first = cursors.reduce((one, other) => (timeOf(other) < timeOf(one) ? other : one));
    yield { node: first.node, line: first.line! };
    first.line = first.rest.next().value;
  }
}

/** None if some node could not write a line. */
function filesIn(folder: string): readonly { readonly node: NodeId; readonly text: string }[] {
  if (!existsSync(join(folder, intactMark))) return [];
  const nodes = readdirSync(folder).filter((name) => name !== intactMark) as NodeId[];
  return nodes.map((node) => ({ node, text: readFileSync(join(folder, node), 'utf8') }));
}

/** Skips a line that a kill has cut short. The output of its step never left the node. */
function* linesIn(text: string): Generator<StatusLine, undefined> {
  for (const json of text.split('\n')) {
    const line = orElse(() => JSON.parse(json) as StatusLine, undefined);
    if (line !== undefined) yield line;
  }
}
