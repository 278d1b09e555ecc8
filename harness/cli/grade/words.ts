/** The notices of `grade`. The words of the grades themselves are in reports/grade. */
import { plural, pluralEs } from '../../../reports/data/format.ts';
import type { ByLanguage } from '../../contract/language.ts';

const english = {
  stopping: 'Stopping. Run the same command to resume. Press Ctrl-C again to quit immediately.',
  waiting: 'Waiting for another grading into the same folder to end',
  missing: 'No submission from',
  unmatched: 'No unique match in the roster for',
  adapter: (file: string): string =>
    `Using the rubric's adapter, ${file}. An adapter in a submission is never loaded.`,
  maxima: (maxima: string): string =>
    `Maximum scores differ (${maxima}), so the scores are not comparable. Grade with one --rubric to give everyone the same items.`,
  grading: (total: number): string => `Grading ${plural(total, 'submission')}`,
  calibrating: (runs: number, bugs: number): string =>
    `Calibrating with ${plural(runs, 'correct run')} and ${plural(bugs, 'bug')}`,
  styles: (total: number): string => `Grading ${plural(total, 'correct style')}`,
  done: (done: number, total: number): string => `${done} of ${total} done`,
  shortBudget: (time: string): string =>
    `--budget is too short: the required runs alone take about ${time}, and all of them will run. ` +
    'To finish sooner, raise --jobs or use --shard on several machines.',
  limited: (runs: number): string => `To save time, each item is limited to ${plural(runs, 'random run')}.`,
  results: 'results',
  toEnter: 'Class list with the marks:',
  toReturn: 'Reports for the students:',
  provisional: '(some marks are still missing)',
  wrote: (folder: string, command: string): string => `Wrote ${folder}\nGrade it with: ${command}`,
  handedOut: 'Students get these files:',
  studentPackage: (command: string): string => `Write the package that students install with: ${command}`,
  shortTimeout: (time: string): string =>
    `Grading a submission takes about ${time}, so it would time out before the last rubric items. Raise the timeout in Gradescope, and pass it as --timeout.`,
};

export const noticeWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    stopping:
      'Deteniendo. Ejecuta el mismo comando para continuar. Pulsa Ctrl-C otra vez para salir de inmediato.',
    waiting: 'Esperando a que termine otra evaluación en la misma carpeta',
    missing: 'Sin entrega',
    unmatched: 'Sin una coincidencia única en la lista',
    adapter: (file) =>
      `Se usa el adaptador de la rúbrica, ${file}. Nunca se carga el adaptador de una entrega.`,
    maxima: (maxima) =>
      `Las notas máximas difieren (${maxima}), así que las notas no son comparables. Califica con una sola --rubric para que todos tengan los mismos criterios.`,
    grading: (total) => `Calificando ${pluralEs(total, 'entrega')}`,
    calibrating: (runs, bugs) =>
      `Calibrando con ${pluralEs(runs, 'ejecución correcta', 'ejecuciones correctas')} y ${pluralEs(bugs, 'error', 'errores')}`,
    styles: (total) => `Calificando ${pluralEs(total, 'estilo correcto', 'estilos correctos')}`,
    done: (done, total) => `${done} de ${total} listas`,
    shortBudget: (time) =>
      `--budget no alcanza: solo las ejecuciones obligatorias tardan cerca de ${time}, y se harán todas. ` +
      'Para terminar antes, aumenta --jobs o usa --shard en varias máquinas.',
    limited: (runs) =>
      `Para ahorrar tiempo, cada criterio se limita a ${pluralEs(runs, 'ejecución aleatoria', 'ejecuciones aleatorias')}.`,
    results: 'resultados',
    toEnter: 'Lista de clase con las notas:',
    toReturn: 'Informes para los estudiantes:',
    provisional: '(aún faltan algunas notas)',
    wrote: (folder, command) => `Se creó ${folder}\nPara calificarlo: ${command}`,
    handedOut: 'Los estudiantes reciben estos archivos:',
    studentPackage: (command) => `Para crear el paquete que instalan tus estudiantes: ${command}`,
    shortTimeout: (time) =>
      `Calificar una entrega tarda cerca de ${time}, así que el tiempo se agotaría antes de los últimos criterios. Aumenta el límite en Gradescope e indícalo con --timeout.`,
  },
};
