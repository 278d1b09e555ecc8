/** The short notation of displays. It uses symbols, which need little room and no translation. */
import { nodeNumber, type NodeId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import { counterOf, type Vector } from './vector.ts';

const valueLengthMax = 14;

export function clipped(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax - 1).replace(/[…, ]+$/, '')}…`;
}

export function valueText(value: Json | undefined): string {
  if (value === null || value === undefined) return '∅';
  if (Array.isArray(value)) return listText(value as readonly Json[], '[]');
  return clipped(typeof value === 'string' ? value : JSON.stringify(value), valueLengthMax);
}

/** A long list shows its end, where it grows, and its length, so that replicas can still be told apart: `[…,8,9] #9`. */
export function listText(items: readonly Json[], [open, close]: '[]' | '{}'): string {
  const last = items.slice(-valueLengthMax).map(valueText);
  let text = `${open}${last.join()}${close}`;
  while (text.length > valueLengthMax && last.length > 1) {
    last.shift();
    text = `${open}…,${last.join()}${close} #${items.length}`;
  }
  return text;
}

/** `[2,0,1]`, in the order of the nodes. */
export function vectorText(vector: Vector, nodes: readonly NodeId[]): string {
  return `[${nodes.map((node) => counterOf(vector, String(nodeNumber(node)))).join()}]`;
}
