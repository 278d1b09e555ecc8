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
  testsPassed: (passed: number, all: number): string => `${passed} of ${plural(all, 'test')} passed`,
  failedTests: 'failed',
  unknownTests: 'unknown',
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
    testsPassed: (passed, all) => `pruebas superadas: ${passed} de ${all}`,
    failedTests: 'fallidas',
    unknownTests: 'sin veredicto',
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

/** The command answers in the same language. */
export function commandLine(
  label: 'repeat' | 'replay' | 'search',
  command: string,
  language: Language,
): string {
  return `${sharedWords[language][label]}  ${commandIn(command, language)}`;
}
