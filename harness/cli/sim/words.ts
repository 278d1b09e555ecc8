/** The words of `sim`. */
import { plural, pluralEs } from '../../../reports/data/format.ts';
import type { ByLanguage } from '../../contract/language.ts';

const english = {
  seed: (seed: number): string => `seed ${seed}`,
  speed: (perMinute: number): string => `${perMinute} seeds/min`,
  unknown: (count: number): string => `${count} unknown`,
  progress: {
    range: (first: number, last: number): string => `seeds ${first} to ${last}`,
    profile: 'profile',
    allProfiles: 'all profiles',
    bug: 'bug',
    tests: 'tests',
    done: (done: number, all: number, failures: number): string =>
      `${done}/${all} seeds, ${plural(failures, 'failure')}`,
    left: (seconds: number): string => `${seconds} s left`,
    shrinking: (seed: number): string => `shrinking seed ${seed} (Ctrl-C skips this)`,
    retrying: 'the stored scenario did not fail; trying other timings (--exact skips this)',
  },
  campaign: {
    noViolation: 'no violation found',
    passed: (seeds: number): string => `no violation found in ${plural(seeds, 'seed')}`,
    failed: (failures: number, seeds: number): string => `${failures} of ${plural(seeds, 'seed')} failed`,
    unknown: 'verdict unknown',
    noVerdict: (seed: number): string => `seed ${seed} has no verdict`,
    more: (count: number): string => `… and ${count} more`,
    notInjected: 'not injected',
    seeds: (count: number): string => plural(count, 'seed'),
    vacuous: (count: number): string => `${count} with nothing to check`,
    moves: (count: number): string => `${plural(count, 'move')} from the playground`,
    catches: (mistake: string): string => `This test catches a program that ${mistake}.`,
  },
  stored: {
    shrunk: (seed: number): string => `Seed ${seed}, shrunk to`,
    unshrunk: (seed: number): string => `Seed ${seed}, not shrunk, has`,
    replayed: 'The failing run has',
    faults: (count: number): string => plural(count, 'fault'),
    rounds: (count: number): string => plural(count, 'round'),
    size: (steps: string, operations: string, nodes: number): string =>
      `${steps} and ${operations} on ${plural(nodes, 'node')}`,
    finalReads: 'followed by the final reads',
  },
  source: {
    heading: 'In the program:',
    allRan: (all: number): string => `all ${plural(all, 'statement')} ran`,
    neverRan: (count: number, all: number): string => `${count} of ${plural(all, 'statement')} never ran`,
    listsAll: '--json lists all',
  },
  replay: {
    passed: (runs: number): string =>
      `no violation found in ${runs === 1 ? 'this one timing' : plural(runs, 'run')}`,
    scenarioFails: 'the stored scenario fails',
    seedFails: 'the stored scenario no longer fails, but its original seed does',
    timingFails: 'the stored scenario no longer fails, but another timing does',
    triedScenario: 'tried the stored scenario',
    triedTimings: (runs: number): string => `tried ${plural(runs, 'other timing')} of it`,
    triedSeed: (seed: number): string => `tried the original seed ${seed}`,
    triedSeedTimings: (runs: number): string => `tried ${plural(runs, 'other timing')} of that seed`,
    outcomes: {
      passed: 'passed',
      vacuous: 'had nothing to check',
      unknown: 'had no verdict',
      failed: 'failed',
    },
  },
  suite: {
    notReplayed: 'not replayed',
    passed: (count: number, all: number): string => `${count} of ${plural(all, 'stored failure')} passed`,
    failed: (count: number): string => `${count} failed`,
    realFailure: (path: string): string =>
      `skipped ${path}: it failed on real processes, which cannot be replayed`,
    notARun: (path: string): string => `skipped ${path}: it is not a run folder`,
    passes: (count: number): string => `skipped ${plural(count, 'run')} without a failure`,
    duplicates: (count: number): string => `skipped ${plural(count, 'duplicate')}`,
  },
};

const spanish: typeof english = {
  seed: (seed) => `semilla ${seed}`,
  speed: (perMinute) => `${perMinute} semillas/min`,
  unknown: (count) => `${count} sin veredicto`,
  progress: {
    range: (first, last) => `semillas ${first} a ${last}`,
    profile: 'perfil',
    allProfiles: 'todos los perfiles',
    bug: 'error plantado',
    tests: 'pruebas',
    done: (done, all, failures) => `${done}/${all} semillas, ${pluralEs(failures, 'fallida')}`,
    left: (seconds) => `quedan ${seconds} s`,
    shrinking: (seed) => `reduciendo la semilla ${seed} (Ctrl-C omite este paso)`,
    retrying: 'el escenario guardado no falló; probando otros tiempos (--exact lo omite)',
  },
  campaign: {
    noViolation: 'ninguna violación',
    passed: (seeds) => `ninguna violación en ${pluralEs(seeds, 'semilla')}`,
    failed: (failures, seeds) =>
      `${failures === 1 ? 'falló' : 'fallaron'} ${failures} de ${pluralEs(seeds, 'semilla')}`,
    unknown: 'resultado desconocido',
    noVerdict: (seed) => `la semilla ${seed} no tiene veredicto`,
    more: (count) => `… y ${count} más`,
    notInjected: 'fallos no inyectados',
    seeds: (count) => pluralEs(count, 'semilla'),
    vacuous: (count) => `${count} sin nada que comprobar`,
    moves: (count) => `${pluralEs(count, 'acción', 'acciones')} del laboratorio`,
    catches: (mistake) => `Esta prueba busca un programa que ${mistake}.`,
  },
  stored: {
    shrunk: (seed) => `Semilla ${seed}, reducida a`,
    unshrunk: (seed) => `La semilla ${seed}, sin reducir, tiene`,
    replayed: 'La ejecución que falla tiene',
    faults: (count) => pluralEs(count, 'fallo'),
    rounds: (count) => pluralEs(count, 'ronda'),
    size: (steps, operations, nodes) => `${steps} y ${operations} en ${pluralEs(nodes, 'nodo')}`,
    finalReads: 'más las lecturas finales',
  },
  source: {
    heading: 'En el programa:',
    allRan: (all) => `se ejecutaron todas las sentencias (${all})`,
    neverRan: (count, all) => `${count} de ${pluralEs(all, 'sentencia')} sin ejecutar`,
    listsAll: '--json las muestra todas',
  },
  replay: {
    passed: (runs) =>
      `ninguna violación ${runs === 1 ? 'con estos tiempos exactos' : `en ${runs} ejecuciones`}`,
    scenarioFails: 'el escenario guardado falla',
    seedFails: 'el escenario guardado ya no falla, pero su semilla original sí',
    timingFails: 'el escenario guardado ya no falla, pero con otros tiempos sí',
    triedScenario: 'el escenario guardado',
    triedTimings: (runs) => `${pluralEs(runs, 'variante')} con otros tiempos`,
    triedSeed: (seed) => `la semilla original ${seed}`,
    triedSeedTimings: (runs) => `${pluralEs(runs, 'variante')} de esa semilla con otros tiempos`,
    outcomes: {
      passed: 'sin violaciones',
      vacuous: 'sin nada que comprobar',
      unknown: 'sin veredicto',
      failed: 'falló',
    },
  },
  suite: {
    notReplayed: 'no se pudo repetir',
    passed: (count, all) => `escenarios guardados que ya no fallan: ${count} de ${all}`,
    failed: (count) => pluralEs(count, 'falla', 'fallan'),
    realFailure: (path) => `se omitió ${path}: falló con procesos reales, y eso no se puede repetir`,
    notARun: (path) => `se omitió ${path}: no es la carpeta de una ejecución`,
    passes: (count) => `ejecuciones omitidas porque no fallaron: ${count}`,
    duplicates: (count) => `duplicados omitidos: ${count}`,
  },
};

export const simWords: ByLanguage<typeof english> = { en: english, es: spanish };
