/** Messages with a single defect: a field is missing or has the wrong type. */
import type { Json } from '../../harness/base/json.ts';

type Path = readonly (string | number)[];
type Holder = readonly Json[] | { readonly [name: string]: Json };

export interface Altered {
  /** The path of the defect, as in "entries.0.index". */
  readonly place: string;
  readonly message: Json;
}

/** Optional fields. */
const optional = new Set(['serial', 'standsFor', 'isHandoff', 'params', 'changes', 'key']);
/** These are maps, so any of their keys may be missing. */
const vectors = new Set(['applied', 'dependencies']);

/** Whether any JSON is valid here: values that clients store, send or receive. */
function isFree(path: Path, holder: Holder): boolean {
  const name = path.at(-1);
  const kind = Array.isArray(holder) ? (holder as readonly Json[])[0] : null;
  return (
    name === 'value' ||
    ((name === 'from' || name === 'to') && (holder as { readonly type?: Json }).type === 'cas') ||
    (name === 2 && typeof kind === 'string' && ['r', 'w', 'append', 'pop'].includes(kind)) ||
    /(^|\.)(txn\.\d+\.2\.\d+|state\.\d+\.1|rows\.\d+\.\d+|params\.\w+)$/.test(path.join('.'))
  );
}

function mayBeMissing(path: Path, holder: Holder): boolean {
  const [name, inside] = [path.at(-1), path.at(-2)];
  if (Array.isArray(holder) || vectors.has(String(inside))) return true;
  // `key` is optional only in a rejection, and `changes` only in a statement.
  if (name === 'key') return (holder as { readonly type?: Json }).type === 'refused';
  if (name === 'changes') return inside !== 'results' && path.includes('statements');
  return optional.has(String(name));
}

/** A value of a different type. */
function another(value: Json): Json {
  if (typeof value === 'string') return 7;
  // Some of these fields accept several types, such as a number or a list, so use one that none accepts.
  return typeof value === 'object' && value !== null ? false : 'x';
}

/** All variants of a message that have one defect. */
export function alterations(message: Json): readonly Altered[] {
  return alteredAt(message, [], (altered) => altered);
}

function alteredAt(value: Json, path: Path, put: (altered: Json) => Json): readonly Altered[] {
  if (typeof value !== 'object' || value === null) return [];
  const holder: Holder = value;
  return Object.entries(holder).flatMap(([name, field]: [string, Json]) => {
    const at = [...path, Array.isArray(holder) ? Number(name) : name];
    const place = at.join('.');
    const replaced = (altered: Json): Json => put(withField(holder, name, altered));
    if (isFree(at, holder)) return [];
    const missing = mayBeMissing(at, holder)
      ? []
      : [{ place: `-${place}`, message: put(without(holder, name)) }];
    return [...missing, { place, message: replaced(another(field)) }, ...alteredAt(field, at, replaced)];
  });
}

function withField(holder: Holder, name: string, field: Json): Json {
  if (Array.isArray(holder)) return (holder as readonly Json[]).with(Number(name), field);
  return { ...(holder as Readonly<Record<string, Json>>), [name]: field };
}

function without(holder: Holder, name: string): Json {
  return Object.fromEntries(Object.entries(holder).filter(([other]) => other !== name));
}
