/** Which items a program loses if its state is absent where the rubric requires it. */
import type { GradedTrial, ItemGrade, Rubric, RubricItem, Text } from '../../contract/grading.ts';
import { noModelName } from '../../contract/submission.ts';
import { implementsRaft } from '../../contract/system.ts';
import { faultsIn } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import type { InvariantName } from '../../checkers/raft/finding.ts';
import { baseModelNamed } from '../../targets/submission/noModel.ts';
import { rulesFor } from '../trials/plan.ts';
import { hasOwnerOfInvariants } from './owners.ts';

/** Fields of a Raft's state, with an invariant that is checked whenever they are all usable. */
type FieldGroup = readonly [fields: readonly string[], InvariantName];

const roleAndTerm: FieldGroup = [['"role"', '"term"'], 'election-safety'];
const allFields: readonly FieldGroup[] = [
  roleAndTerm,
  [['"votedFor"'], 'one-vote-per-term'],
  [['"log"', '"commit"'], 'log-matching'],
];

/** If the rubric names the route of the `state`, hiding it loses every item that a broken invariant could cost. `trials` are the item's own. */
export function stateFault(
  rubric: Rubric,
  item: RubricItem,
  trials: readonly GradedTrial[],
): Pick<ItemGrade, 'status' | 'points' | 'why' | 'cause'> | undefined {
  const { state, model } = rulesFor(rubric, item);
  if (state === undefined || !dependsOnState(rubric, item)) return undefined;
  const isRaft = implementsRaft(baseModelNamed(model ?? noModelName));
  // A rubric names `applied` for a Raft whose log and vote cannot be seen.
  const ofRaft = typeof state === 'object' && state.applied !== undefined ? [roleAndTerm] : allFields;
  const path = typeof state === 'string' ? state : state.path;
  const why = missingState(trials, path, isRaft ? ofRaft : []);
  if (why === undefined) return undefined;
  // A rubric that names no route may come with a statement that never asked for one.
  if (path === undefined) return { status: 'withheld', points: 0, why, cause: { kind: 'undeclared' } };
  return trials.every(mayBeTooShort)
    ? { status: 'withheld', points: 0, why: tooShort }
    : { status: 'failed', points: 0, why };
}

/** Whether a broken invariant could cost the item. */
export function dependsOnState(rubric: Rubric, item: RubricItem): boolean {
  const isRaft = implementsRaft(baseModelNamed(rulesFor(rubric, item).model ?? noModelName));
  const isAboutInvariants =
    isRaft && item.tests?.some((name) => directedTestNamed(name)?.invariants !== undefined) === true;
  return isAboutInvariants || !hasOwnerOfInvariants(item, rubric);
}

const tooShort: Text = {
  en: "this item needs the nodes' state, but its tests ended before the state was seen to change. Add a random run to the rubric, or simulate this item",
  es: 'este criterio necesita el estado de los nodos, pero sus pruebas terminaron sin que se viera cambiar el estado. Añade una ejecución aleatoria a la rúbrica o simula este criterio',
};

/** On real processes, a test without faults can end between two samples. */
function mayBeTooShort({ name, runtime, invariants }: GradedTrial): boolean {
  const test = directedTestNamed(name);
  return (
    runtime === 'process' && invariants?.length === 0 && test !== undefined && faultsIn(test).length === 0
  );
}

function missingState(
  trials: readonly GradedTrial[],
  path: string | undefined,
  neededFields: readonly FieldGroup[],
): Text | undefined {
  const route = path === undefined ? '"state"' : `GET ${path}`;
  const isAbsent = trials.every(({ invariants }) => invariants === undefined);
  if (isAbsent && path === undefined)
    return {
      en: `this item needs the nodes' state, but submission.json has no "state" whose route returns a JSON object`,
      es: 'este criterio necesita el estado de los nodos, pero submission.json no tiene un "state" cuya ruta devuelva un objeto JSON',
    };
  if (isAbsent)
    return {
      en: `this item needs the nodes' state, but ${route} returned no JSON object`,
      es: `este criterio necesita el estado de los nodos, pero ${route} no devolvió ningún objeto JSON`,
    };
  const checked = trials.flatMap(({ invariants = [] }) => invariants);
  const missing = neededFields.filter(([, name]) => !checked.includes(name)).map(([fields]) => fields);
  if (missing.length === 0) return undefined;
  if (checked.length === 0)
    return {
      en: `this item needs the nodes' state, but no invariant could be checked on ${route}. It must have "role", "term", "votedFor", "commit" and "log", show a leader, and raise "commit" when writes are acknowledged`,
      es: `este criterio necesita el estado de los nodos, pero no se pudo comprobar ningún invariante con ${route}. Debe tener "role", "term", "votedFor", "commit" y "log", mostrar un líder y aumentar "commit" cuando se confirman escrituras`,
    };
  const listed = (or: string): string => missing.map((fields) => fields.join(` ${or} `)).join(', ');
  return {
    en: `this item needs the nodes' state, but ${route} lacks a usable ${listed('or')}`,
    es: `este criterio necesita el estado de los nodos, pero a ${route} le falta un valor utilizable de ${listed('o')}`,
  };
}
