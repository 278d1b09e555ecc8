/** Reads Raft's variables from the state that a user's program serves. A field that is not understood is left out. */
import { fieldsOf, isObject, type Json } from '../../base/json.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { RaftActions, RaftReading } from '../../contract/state.ts';
import { raftFields, type RaftField, type RaftFieldNames, type RaftState } from '../../contract/trace.ts';
import { entryValuesOf } from './entryValues.ts';

const learner = /^(learner|observer)$/;
/** A pre-candidate has not started an election, and a learner takes no part in one. */
const roles: readonly (readonly [RegExp, NonNullable<RaftState['role']>])[] = [
  [/^(leader|l[ií]der)$/, 'leader'],
  [/^candidat[eo]$/, 'candidate'],
  [/^(follower|seguidor|precandidate|prevote)$/, 'follower'],
  [learner, 'follower'],
];
/** How programs say that they have not voted. 0 may be a node. */
const nobody = /^(|-1|none|null|nil|false)$/i;
const voteLengthMax = 100;

const expected: Readonly<Record<keyof RaftFieldNames, Phrase>> = {
  role: message('a-role'),
  term: message('an-integer'),
  votedFor: message('a-vote'),
  commit: message('an-integer'),
  log: message('a-log'),
  logFrom: message('an-integer'),
  applied: message('commands-by-index'),
  votes: message('a-list-of-votes'),
  led: message('a-leadership'),
  restored: message('a-restoration'),
};

/** `names` maps a field to its path in the state, such as `raft.currentTerm`. */
export function readRaft(state: Json, names: RaftFieldNames = {}): RaftReading {
  const problems: Phrase[] = [];
  const fields = raftFields.flatMap((field) => {
    const name = names[field] ?? field;
    const given = fieldAt(state, name);
    // JSON encoders often omit a null.
    if (given === undefined && names[field] !== undefined && field !== 'votedFor')
      problems.push(message('state-lacks-field', { name }));
    const value = given === undefined ? undefined : readers[field](given);
    if (given !== undefined && value === undefined)
      problems.push(message('state-field-type', { name, expected: expected[field] }));
    return value === undefined ? [] : [[field, value] as const];
  });
  const raft: RaftState = Object.fromEntries(fields);
  const entries = raft.log && (fieldAt(state, names.log ?? 'log') as readonly Json[]);
  const values = entries && entryValuesOf(entries);
  const isLearner = learner.test(roleWordOf(fieldAt(state, names.role ?? 'role')));
  const reading = fromFirstEntry({ ...raft, ...(values && { values }) });
  const firstIndex = entries && firstIndexOf(entries.slice(reading.hasPlaceholder === true ? 1 : 0));
  const actions = actionsIn(state, names, problems);
  return {
    ...reading,
    ...actions,
    ...(isLearner && { isLearner }),
    ...(firstIndex !== undefined && { firstIndex }),
    problems,
  };
}

/** Indexes that are not consecutive mean something else. */
function firstIndexOf(entries: readonly Json[]): number | undefined {
  const indexOf = (entry: Json | undefined): number | undefined => integerOf(fieldOf(entry, 'index'));
  const first = indexOf(entries[0]);
  if (first === undefined || first < 0) return undefined;
  return entries.every((entry, at) => indexOf(entry) === first + at) ? first : undefined;
}

/** These fields have no default names, since programs use the same words for an index, or for the votes that they received. */
function actionsIn(state: Json, names: RaftFieldNames, problems: Phrase[]): RaftActions {
  const read = <Value>(
    field: keyof RaftActions,
    reader: (given: Json) => Value | undefined,
  ): Value | undefined => {
    const name = names[field];
    if (name === undefined) return undefined;
    const given = fieldAt(state, name);
    // A node need not have done either yet.
    if ((field === 'led' || field === 'restored') && (given ?? null) === null) return undefined;
    const value = given === undefined ? undefined : reader(given);
    if (given === undefined) problems.push(message('state-lacks-field', { name }));
    else if (value === undefined)
      problems.push(message('state-field-type', { name, expected: expected[field] }));
    return value;
  };
  const applied = read('applied', appliedOf);
  const votes = read('votes', votesOf);
  const led = read('led', (given) => integersOf(given, ['term', 'votes', 'nodes']));
  const restored = read('restored', (given) => integersOf(given, ['index', 'after']));
  return {
    ...(applied && { applied }),
    ...(votes && { votes }),
    ...(led && { led }),
    ...(restored && { restored }),
  };
}

function integersOf<Name extends string>(
  given: Json,
  names: readonly Name[],
): Record<Name, number> | undefined {
  const fields = names.map((name) => [name, integerOf(fieldOf(given, name))] as const);
  if (fields.some(([, value]) => value === undefined)) return undefined;
  return Object.fromEntries(fields) as Record<Name, number>;
}

/** Commands must be strings, since equal objects can be written in several ways. */
function appliedOf(given: Json): RaftActions['applied'] {
  if (!isObject(given)) return undefined;
  const entries = Object.entries(given).map(([key, command]) => {
    const index = integerOf(key);
    return index === undefined || typeof command !== 'string'
      ? undefined
      : { index, command: JSON.stringify(command) };
  });
  return entries.every((entry) => entry !== undefined) ? entries : undefined;
}

function votesOf(given: Json): RaftActions['votes'] {
  if (!Array.isArray(given)) return undefined;
  const votes = (given as readonly Json[]).map((vote) => {
    const term = integerOf(fieldsOf(vote)['term']);
    const candidate = voteOf(fieldsOf(vote)['candidate'] ?? null) ?? undefined;
    return term === undefined || candidate === undefined ? undefined : { term, candidate: String(candidate) };
  });
  return votes.every((vote) => vote !== undefined) ? votes : undefined;
}

/** Drops a placeholder, and gives a whole log the index 1. */
function fromFirstEntry(given: RaftState): RaftReading {
  const { log, logFrom } = given;
  // Terms start at 1, so such an entry only fills an index.
  const hasPlaceholder = log !== undefined && (log[0] ?? 1) <= 0;
  const reading = hasPlaceholder
    ? { raft: { ...given, log: log.slice(1) }, hasPlaceholder }
    : { raft: given };
  if (logFrom === undefined) return reading;
  const givenFrom = hasPlaceholder ? logFrom + 1 : logFrom;
  return { ...reading, raft: { ...reading.raft, logFrom: logFrom <= 1 ? 1 : givenFrom }, givenFrom };
}

function fieldAt(state: Json, path: string): Json | undefined {
  return path.split('.').reduce<Json | undefined>(fieldOf, state);
}

function fieldOf(owner: Json | undefined, name: string): Json | undefined {
  return isObject(owner) && Object.hasOwn(owner, name) ? owner[name] : undefined;
}

const readers: { readonly [Field in RaftField]: (given: Json) => RaftState[Field] | undefined } = {
  role: roleOf,
  term: integerOf,
  votedFor: voteOf,
  commit: integerOf,
  log: termsOf,
  logFrom: integerOf,
};

function roleOf(given: Json): RaftState['role'] {
  const word = roleWordOf(given);
  return roles.find(([pattern]) => pattern.test(word))?.[1];
}

/** Accepts the names of enum members too, such as `Role.LEADER` and `StateLeader`. Empty for what cannot be a role. */
function roleWordOf(given: Json | undefined): string {
  if (typeof given !== 'string' || given.length > voteLengthMax) return '';
  return given
    .toLowerCase()
    .replace(/^.*[.:]/, '')
    .replace(/[\s_-]/g, '')
    .replace(/^(raft|node)?(state|role)?/, '');
}

/** Protocol buffers send 64-bit numbers as strings. */
function integerOf(given: Json | undefined): number | undefined {
  const value = typeof given === 'string' && /^-?\d{1,15}$/.test(given) ? Number(given) : given;
  return Number.isSafeInteger(value) && (value as number) >= -1 ? (value as number) : undefined;
}

function voteOf(given: Json): RaftState['votedFor'] {
  if (typeof given === 'object') return given === null ? null : undefined;
  if (nobody.test(String(given))) return null;
  return typeof given === 'boolean' || String(given).length > voteLengthMax ? undefined : given;
}

function termsOf(given: Json): RaftState['log'] {
  if (!Array.isArray(given)) return undefined;
  const terms = (given as readonly Json[]).map((entry, at) =>
    at === 0 && entry === null ? 0 : integerOf(isObject(entry) ? entry['term'] : entry),
  );
  return terms.every((term) => term !== undefined) ? terms : undefined;
}
