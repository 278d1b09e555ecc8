/**
 * Finds values in the content of a message whose format is unknown. A small number also occurs as a term, a clock or
 * another key's value, so only its position tells what it is.
 */
import { isObject, type Json, type JsonObject } from '../../harness/base/json.ts';

const keyName = /^(k|key|clave)$/i;
const valueName = /^(v|val|valor|to|new_?(val(ue)?)?|(value|element|message|item)s?)$/i;
/** Fields that hold a protocol's own numbers. */
const bookkeepingName =
  /clock|term|index|stamp|count|seq|round|epoch|digest|hash|offset|vector|context|dots?$|deps|^(vc|ts|time|ids?)$/i;

/** Maelstrom's workloads send `k12` as 12. */
export function isKey(json: Json | undefined, key: string, isNumbered: boolean): boolean {
  if (typeof json !== 'string' && typeof json !== 'number') return false;
  return json === key || (isNumbered && /\d$/.test(key) && String(json) === key.replace(/^\D+/, ''));
}

/** A history has numbers, which a manifest with `"values": "string"` sends as text. So may any node to its peers. */
export function isSameValue(sent: Json, written: Json): boolean {
  return sent === written || (typeof written === 'number' && sent === String(written));
}

function childrenOf(json: Json): readonly (readonly [string, Json])[] {
  return Array.isArray(json) || isObject(json) ? (Object.entries(json) as [string, Json][]) : [];
}

function dataIn(json: Json): readonly (readonly [string, Json])[] {
  return childrenOf(json).filter(([name]) => !bookkeepingName.test(name));
}

/** The key that an object is about, as in `{"key": "k1", …}`. */
export function keyFieldOf(json: Json): Json | undefined {
  return childrenOf(json).find(([name]) => keyName.test(name))?.[1];
}

export interface Search {
  readonly key: string;
  /** Whether the object is a set or a list. Otherwise a bare list may be a value with its version. */
  readonly isCollection: boolean;
  /** Whether a bare number can stand for the key. Otherwise `{"1": 5}` is more likely a vector clock. */
  readonly isNumbered: boolean;
}

/** The values that belong to a key: `{"key": "k1", "value": 5}`, `{"k1": {"value": 5}}`, `["w", "k1", 5]`. */
export function valuesOfKey(json: Json, search: Search): readonly Json[] {
  const { key, isCollection, isNumbered } = search;
  if (isObject(json) && isKey(keyFieldOf(json), key, true)) return valuesIn(json, isCollection);
  const list = Array.isArray(json) ? (json as readonly Json[]) : undefined;
  // The key of a pair comes first, and that of a micro-operation after its name.
  const at = list?.length === 2 ? 0 : 1;
  if (list && typeof list[0] === 'string' && list.length === at + 2 && isKey(list[at], key, isNumbered))
    return valuesIn(list[at + 1] ?? null, isCollection);
  return childrenOf(json).flatMap(([name, child]) => {
    if (list === undefined && isKey(name, key, isNumbered)) return valuesIn(child, isCollection);
    return typeof child === 'object' && !bookkeepingName.test(name) ? valuesOfKey(child, search) : [];
  });
}

/** The values in what is stored for one key. */
export function valuesIn(entry: Json, isCollection: boolean): readonly Json[] {
  if (typeof entry !== 'object' || entry === null) return [entry];
  const isList = Array.isArray(entry);
  const versioned = isList && !isCollection ? valueBesideVersion(entry as readonly Json[]) : undefined;
  if (versioned !== undefined) return [versioned];
  return dataIn(entry).flatMap(([name, child]) => {
    if (valueName.test(name)) return valuesIn(child, isCollection || name.endsWith('s'));
    return (isList && isCollection) || (typeof child === 'object' && child !== null)
      ? valuesIn(child, isCollection)
      : [];
  });
}

/** The value of a pair such as `[[3, "n1"], 5]`. In a pair of two numbers, either may be the version. */
function valueBesideVersion(pair: readonly Json[]): Json | undefined {
  const isVersion = (json: Json): boolean => Array.isArray(json) && typeof json[0] === 'number';
  if (pair.length !== 2 || !pair.some(isVersion)) return undefined;
  return pair.find((each) => typeof each !== 'object');
}

/** The parameters and path segments of a request line such as `POST /store/k1?value=5`. */
export function partsOfRequest(line: Json | undefined): { path: readonly string[]; query: JsonObject } {
  const [, path = '', query = ''] = (typeof line === 'string' && /^[A-Z]+ ([^?]*)\??(.*)$/.exec(line)) || [];
  const parameters = query.split('&').map((pair): [string, Json] => {
    const [name = '', text = ''] = pair.split('=');
    return [name, /^-?\d+$/.test(text) ? Number(text) : text];
  });
  return { path: path.split('/'), query: Object.fromEntries(parameters) };
}
