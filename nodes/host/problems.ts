/**
 * Turns schema errors into readable sentences. Each alternative of an `anyOf` or `oneOf` produces its own errors,
 * which contradict each other, so this reports only the closest alternative, or one combined error.
 */
import type { SchemaError } from './compile.ts';

/** One sentence per distinct problem. `subject` names the whole value. */
export function problemsOf(errors: readonly SchemaError[], subject: string): readonly string[] {
  return [...new Set(relevantProblems(errors).map((problem) => formatProblem(problem, subject)))];
}

/** An ajv error, plus the values that several alternatives would have accepted. */
type Problem = SchemaError & { readonly expected?: readonly string[] };

function relevantProblems(errors: readonly SchemaError[]): readonly Problem[] {
  const choices = errors.filter(isChoice);
  const outermost = choices.filter((choice) => !choices.some((other) => isWithin(choice, other)));
  const standalone = errors.filter(
    (error) =>
      !choices.includes(error) &&
      // An `if` error adds nothing to the errors of the branch that was chosen.
      error.keyword !== 'if' &&
      !isExplainedByName(error, errors) &&
      !outermost.some((choice) => isWithin(error, choice)),
  );
  const chosen = outermost.flatMap((choice) =>
    closest(
      choice,
      errors.filter((error) => isWithin(error, choice)),
    ),
  );
  return [...standalone, ...chosen];
}

/** Whether no alternative matched. A `oneOf` also fails if several match, but then none has errors of its own. */
function isChoice({ keyword, params }: SchemaError): boolean {
  return keyword === 'anyOf' || (keyword === 'oneOf' && (params['passingSchemas'] ?? null) === null);
}

/** Whether an error comes from one of the alternatives of this choice. */
function isWithin(error: SchemaError, choice: SchemaError): boolean {
  const isUnder =
    error.instancePath === choice.instancePath || error.instancePath.startsWith(`${choice.instancePath}/`);
  return error !== choice && isUnder && error.schemaPath.startsWith(`${choice.schemaPath}/`);
}

/** ajv reports an invalid property name twice: once for the rule it breaks, and once as `propertyNames`. */
function isExplainedByName({ keyword, params }: SchemaError, errors: readonly SchemaError[]): boolean {
  return keyword === 'propertyNames' && errors.some((error) => error.propertyName === params['propertyName']);
}

/**
 * Narrows the alternatives by tag, then by type, then by required fields. Otherwise picks the one with fewest errors.
 */
function closest(choice: SchemaError, errors: readonly SchemaError[]): readonly Problem[] {
  const branches = branchesOf(choice, errors);
  const tagged = branches.filter((branch) => branch.some(({ keyword }) => keyword === 'const'));
  if (tagged.length === branches.length) {
    const tags = tagged.flatMap((branch) => branch.filter(({ keyword }) => keyword === 'const'));
    return combine(tags, ({ params }) => JSON.stringify(params['allowedValue']));
  }
  const candidates = branches.filter((branch) => !tagged.includes(branch));
  const isOtherKind = (error: SchemaError): boolean =>
    error.keyword === 'type' && error.instancePath === choice.instancePath;
  const ofKind = candidates.filter((branch) => !branch.some(isOtherKind));
  if (ofKind.length === 0)
    return combine(candidates.flat().filter(isOtherKind), ({ params }) => typesOf(params));
  const isMissingOne = (branch: readonly SchemaError[]): boolean =>
    branch.length === 1 && branch[0]?.keyword === 'required';
  if (ofKind.every(isMissingOne))
    return combine(ofKind.flat(), ({ params }) => JSON.stringify(params['missingProperty']));
  const [first = [], ...others] = ofKind.map(relevantProblems);
  return others.reduce((best, other) => (other.length < best.length ? other : best), first);
}

function branchesOf(
  choice: SchemaError,
  errors: readonly SchemaError[],
): readonly (readonly SchemaError[])[] {
  const branches = new Map<string, SchemaError[]>();
  for (const error of errors) {
    const [branch = ''] = error.schemaPath.slice(choice.schemaPath.length + 1).split('/');
    branches.set(branch, [...(branches.get(branch) ?? []), error]);
  }
  return [...branches.values()];
}

/** Combines the errors of several alternatives into one that lists what each would have accepted. */
function combine(
  errors: readonly SchemaError[],
  expected: (error: SchemaError) => string,
): readonly Problem[] {
  const [first] = errors;
  return first === undefined ? [] : [{ ...first, expected: [...new Set(errors.map(expected))] }];
}

function typesOf(params: SchemaError['params']): string {
  return [params['type']].flat().join(' or ');
}

function formatProblem(problem: Problem, subject: string): string {
  const { instancePath, keyword, params, message, propertyName } = problem;
  const where = formatPath(instancePath, subject);
  const rule = message ?? `breaks the rule ${keyword}`;
  if (propertyName !== undefined) return `the name ${JSON.stringify(propertyName)} in ${where} ${rule}`;
  const or = (one: unknown): string => (problem.expected ?? [one]).join(' or ');
  switch (keyword) {
    case 'additionalProperties':
      return `${where} has an unknown field ${JSON.stringify(params['additionalProperty'])}`;
    case 'required':
      return `${where} is missing ${or(JSON.stringify(params['missingProperty']))}`;
    case 'enum':
      return `${where} must be one of ${JSON.stringify(params['allowedValues'])}`;
    case 'const':
      return `${where} must be ${or(JSON.stringify(params['allowedValue']))}`;
    case 'type':
      return `${where} must be ${or(typesOf(params))}`;
    case 'discriminator':
      return params['tagValue'] === undefined
        ? `${where} is missing ${JSON.stringify(params['tag'])}`
        : `${where} has an unknown ${String(params['tag'])}: ${JSON.stringify(params['tagValue'])}`;
    default:
      return `${where} ${rule}`;
  }
}

/** "txn[0][1]" reads better than "/txn/0/1". */
function formatPath(instancePath: string, subject: string): string {
  const path = instancePath
    .split('/')
    .slice(1)
    .map((segment, at) => (/^\d+$/.test(segment) ? `[${segment}]` : `${at === 0 ? '' : '.'}${segment}`))
    .join('');
  return path === '' ? subject : `"${path}"`;
}
