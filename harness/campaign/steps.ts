/** Lists the steps of a shrunk run. The explanation of a user's test often names only the reads that showed the failure. */
import { fieldsOf } from '../base/json.ts';
import type { Op } from '../contract/event.ts';
import { decodeFaultEvent } from '../contract/faultEvent.ts';

const stepsMax = 20;
const valueLengthMax = 80;

/** The operations and faults before the healing, in the words of the history. Empty if they are too many to read. */
export function stepsOf(history: readonly Op[]): readonly string[] {
  const steps: string[] = [];
  for (const [at, op] of history.entries()) {
    const kind = op.process === 'nemesis' ? decodeFaultEvent(op).kind : op.type;
    if (kind === 'heal') break;
    const time = `${(op.timeNs / 1e9).toFixed(3)} s`;
    if (kind === 'invoke') steps.push(`${time}  ${operationText(op, history.slice(at + 1))}`);
    if (kind === 'start' || kind === 'stop') steps.push(`${time}  ${faultText(op)}`);
    if (steps.length > stepsMax) return [];
  }
  return steps;
}

function operationText({ process, node, f, key = '', value }: Op, later: readonly Op[]): string {
  const completion = later.find((op) => op.process === process);
  const json = value === null ? '' : JSON.stringify(value);
  const argument = json.length > valueLengthMax ? `${json.slice(0, valueLengthMax)}…` : json;
  const outcome = completion === undefined || completion.type === 'ok' ? '' : `(${completion.type})`;
  return [completion?.node ?? node, f, key, argument, outcome].filter(Boolean).join(' ');
}

function faultText({ f, value }: Op): string {
  const { nodes } = fieldsOf(value);
  return Array.isArray(nodes) ? `${f} ${nodes.map(String).join(', ')}` : f;
}
