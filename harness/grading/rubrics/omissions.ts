/** Removes an item's directed tests that do not apply to a program, and records why. */
import type { Omission, RubricItem, Text } from '../../contract/grading.ts';
import { directedTestNamed, type DirectedTest } from '../../directed/index.ts';
import type { Mismatch } from '../../directed/applicable.ts';
import { isFunction } from './functions.ts';

export interface FilteredItem {
  readonly item: RubricItem;
  /** True if the item has no trials left. */
  readonly isEmpty: boolean;
  readonly omission: Omission;
  /** The operations that the omitted tests need, and the program does not offer. */
  readonly lacks: readonly string[];
}

export function filterTests(
  item: RubricItem,
  mismatchOf: (test: DirectedTest) => Mismatch | undefined,
): FilteredItem {
  const { tests = [], ...withoutTests } = item;
  const { id, title, random } = item;
  const omitted = tests.flatMap((name) => {
    const test = directedTestNamed(name);
    const mismatch = test && mismatchOf(test);
    return mismatch === undefined ? [] : [{ name, mismatch }];
  });
  const kept = tests.filter((test) => !omitted.some(({ name }) => name === test));
  return {
    item: kept.length === 0 ? withoutTests : { ...item, tests: kept },
    isEmpty: kept.length === 0 && random === undefined,
    omission: {
      id,
      title,
      tests: omitted.map(({ name, mismatch }) => ({ name, why: explainMismatch(mismatch) })),
    },
    lacks: [
      ...new Set(omitted.flatMap(({ mismatch }) => (mismatch.kind === 'operation' ? [mismatch.name] : []))),
    ],
  };
}

/** For a program with another API than the teacher's, which the functions are written for. */
export function withoutFunctions(filtered: FilteredItem): FilteredItem {
  const { tests = [], ...item } = filtered.item;
  const kept = tests.filter((test) => !isFunction(test));
  const why = { en: "is written for the assignment's API", es: 'está escrita para la API de la práctica' };
  const omitted = tests.filter(isFunction).map((name) => ({ name, why }));
  return {
    ...filtered,
    item: kept.length === 0 ? item : { ...item, tests: kept },
    isEmpty: kept.length === 0 && item.random === undefined,
    omission: { ...filtered.omission, tests: [...filtered.omission.tests, ...omitted] },
  };
}

/** Completes `The test …`. */
export function explainMismatch(mismatch: Mismatch): Text {
  switch (mismatch.kind) {
    case 'model':
      return { en: 'is for another model', es: 'es para otro modelo' };
    case 'deduplication':
      return { en: 'needs "deduplicates": true', es: 'necesita "deduplicates": true' };
    case 'operation':
      return {
        en: `needs the ${mismatch.name} operation, which the program does not declare`,
        es: `necesita la operación ${mismatch.name}, que el programa no declara`,
      };
    case 'guarantee':
      return {
        en: `checks the ${mismatch.name} guarantee, which the program does not claim`,
        es: `comprueba la garantía ${mismatch.name}, que el programa no declara`,
      };
    case 'fault':
      return mismatch.name === 'kill'
        ? {
            en: 'kills nodes, but the program is not durable',
            es: 'mata nodos, pero el programa no es persistente',
          }
        : {
            en: `needs the ${mismatch.name} fault, which does not apply to this program`,
            es: `necesita el fallo ${mismatch.name}, que no se aplica a este programa`,
          };
    case 'option':
      return {
        en: `needs the option ${mismatch.name}=${mismatch.value}`,
        es: `necesita la opción ${mismatch.name}=${mismatch.value}`,
      };
    case 'nodes':
      return { en: `needs ${mismatch.count} nodes`, es: `necesita ${mismatch.count} nodos` };
  }
}
