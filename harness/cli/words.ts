/** The words and labelled lines that several commands print. */
import { plural, pluralEs } from '../../reports/data/format.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { commandIn } from '../text/commandIn.ts';

const english = {
  report: 'report',
  events: 'events',
  repeat: 'repeat',
  replay: 'replay',
  search: 'search',
  warning: 'warning',
  interrupted: 'interrupted',
  invariants: 'invariants checked',
  strongestHeld: 'strongest that held',
  operations: (count: number): string => plural(count, 'operation'),
  testPassed: (test: string): string => `${test} passed`,
  testFailed: (test: string): string => `${test} failed`,
  testUnknown: (test: string): string => `${test} has no verdict`,
  toRepeat: 'To repeat it',
  testsPassed: (all: number): string => `${all} of ${plural(all, 'test')} passed`,
  testsFailed: (failed: number, all: number): string => `${failed} of ${plural(all, 'test')} failed`,
  testsUnknown: (unknown: number, all: number): string =>
    `no verdict in ${unknown} of ${plural(all, 'test')}`,
  testsStopped: (done: number, all: number): string => `stopped after ${done} of ${plural(all, 'test')}`,
  stoppedAfter: (work: string): string => `Stopped after ${work}. No violation had been found`,
  replaces: (later: string, earlier: string): string => `${later} replaces ${earlier}`,
  notRevealed: (bug: string, revealedBy: string): string =>
    `the planted bug ${bug} was not revealed: ${revealedBy}`,
  systemCall: 'system call failed',
  ownBug: 'this is a bug in Ordeal; please report it',
};

export const sharedWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    report: 'informe',
    events: 'eventos',
    repeat: 'repetir',
    replay: 'repetir',
    search: 'buscar',
    warning: 'aviso',
    interrupted: 'interrumpido',
    invariants: 'invariantes comprobados',
    strongestHeld: 'la garantía más fuerte que se cumplió',
    operations: (count) => pluralEs(count, 'operación', 'operaciones'),
    testPassed: (test) => `${test} pasó`,
    testFailed: (test) => `${test} falló`,
    testUnknown: (test) => `${test} no tiene veredicto`,
    toRepeat: 'Para repetirlo',
    testsPassed: (all) => `pruebas superadas: ${all} de ${all}`,
    testsFailed: (failed, all) => `pruebas fallidas: ${failed} de ${all}`,
    testsUnknown: (unknown, all) => `pruebas sin veredicto: ${unknown} de ${all}`,
    testsStopped: (done, all) => `se detuvo tras ${done} de ${pluralEs(all, 'prueba')}`,
    stoppedAfter: (work) => `Se detuvo tras ${work}. No se había encontrado ninguna violación`,
    replaces: (later, earlier) => `${later} sustituye a ${earlier}`,
    notRevealed: (bug) => `el error plantado ${bug} no se manifestó; el comando list dice qué lo revela`,
    systemCall: 'falló una llamada al sistema',
    ownBug: 'esto es un error de Ordeal; por favor, repórtalo',
  },
};

export function warningLine(text: string, language: Language): string {
  return `${sharedWords[language].warning}: ${text}`;
}

export function reportLine(place: string, language: Language): string {
  return `${sharedWords[language].report}  ${place}`;
}

export function eventsLine(file: string, language: Language): string {
  return `${sharedWords[language].events}  ${file}`;
}

/** One line for a finding that is not shown in full. */
export function withCommand(finding: string, command: string, language: Language): string {
  return `${finding.replace(/\.$/, '')}. ${sharedWords[language].toRepeat}: ${commandIn(command, language)}`;
}

/** The command answers in the same language. */
export function commandLine(
  label: 'repeat' | 'replay' | 'search',
  command: string,
  language: Language,
): string {
  return `${sharedWords[language][label]}  ${commandIn(command, language)}`;
}
