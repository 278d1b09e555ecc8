/** The words around a program's lines, in the report and the terminal. */
import type { ByLanguage } from '../../harness/contract/language.ts';

const english = {
  at: 'at',
  after: 'after',
  afterwards: 'then',
  caught: 'caught',
  crashed: 'crashed with',
  responded: 'responded',
  sent: 'sent',
  handled: 'replied',
  interrupted: 'had a thread interrupted',
  meanwhile: { 'same-assignment': 'another ran the same assignment', 'other-lines': 'another ran' },
  label: 'In the program',
  topLevel: 'top level',
  occasions: {
    during: (node: string, operation: string) => `${node}, during ${operation}`,
    sending: (node: string, name: string | undefined, to: string) =>
      `${node}, sending ${name ?? 'a message'} to ${to}`,
    receiving: (node: string, name: string | undefined, from: string) =>
      `${node}, on receiving ${name ?? 'a message'} from ${from}`,
    restarting: (node: string) => `${node}, when it started again`,
    after: (node: string, operation: string) => `${node}, after ${operation}`,
    last: (node: string) => `${node}, before the failure`,
  },
  step: 'step',
  steps: 'steps',
  listing: 'The program’s lines in these steps',
  legend:
    'The marked lines ran; that does not make them wrong. In the diagram, “←” leads to the caller, and “after” names the last statement of each function that had just run.',
};

export type SourceWords = typeof english;

export const sourceWords: ByLanguage<SourceWords> = {
  en: english,
  es: {
    at: 'en',
    after: 'tras',
    afterwards: 'después',
    caught: 'capturó',
    crashed: 'terminó con',
    responded: 'respondió',
    sent: 'envió',
    handled: 'contestó',
    interrupted: 'tuvo un hilo interrumpido',
    meanwhile: { 'same-assignment': 'otro ejecutó la misma asignación', 'other-lines': 'otro se ejecutó' },
    label: 'En el programa',
    topLevel: 'nivel superior',
    occasions: {
      during: (node, operation) => `${node}, durante ${operation}`,
      sending: (node, name, to) => `${node}, al enviar ${name ?? 'un mensaje'} a ${to}`,
      receiving: (node, name, from) => `${node}, al recibir ${name ?? 'un mensaje'} de ${from}`,
      restarting: (node) => `${node}, al volver a arrancar`,
      after: (node, operation) => `${node}, después de ${operation}`,
      last: (node) => `${node}, antes del fallo`,
    },
    step: 'paso',
    steps: 'pasos',
    listing: 'Las líneas del programa en estos pasos',
    legend:
      'Las líneas marcadas se ejecutaron; eso no significa que estén mal. En el diagrama, «←» lleva a quien hizo la llamada, y «tras» indica la última instrucción de cada función que acababa de ejecutarse.',
  },
};
