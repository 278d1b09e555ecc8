/** Says where a node stopped answering its clients, which is where to start reading the events of a run that hung. */
import { describeOperation, describeWithResponse } from '../checkers/describe.ts';
import { operationsOf, type Op, type Operation } from '../contract/event.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { decodeError } from '../contract/operationError.ts';

/** A single timeout at the end of a run may be a slow answer. */
const timeoutsMin = 2;
const nodesMax = 3;

/** One sentence for each node whose last requests all timed out. */
export function unansweredIn(history: readonly Op[]): readonly Phrase[] {
  const byNode = new Map<string, Operation[]>();
  for (const operation of operationsOf(history)) {
    const node = operation.completion?.node;
    if (node === undefined) continue;
    const ofNode = byNode.get(node) ?? [];
    ofNode.push(operation);
    byNode.set(node, ofNode);
  }
  return [...byNode].flatMap(([node, operations]) => silenceOf(node, operations)).slice(0, nodesMax);
}

/** `operations` are in the order of their invocations. */
function silenceOf(node: string, operations: readonly Operation[]): readonly Phrase[] {
  const unanswered = operations.slice(operations.findLastIndex((one) => !hasTimedOut(one)) + 1);
  if (unanswered.length < timeoutsMin) return [];
  const succeeded = operations.findLast(({ completion }) => completion?.type === 'ok');
  return [
    message('stopped-answering', {
      node,
      count: unanswered.length,
      first: describeOperation(unanswered[0]!),
      before: succeeded === undefined ? null : describeWithResponse(succeeded, '→'),
    }),
  ];
}

function hasTimedOut({ completion }: Operation): boolean {
  return decodeError(completion?.error).code === 'timeout';
}
