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
  last: 'sent its last message',
  interrupted: 'had a thread interrupted',
  meanwhile: { 'same-assignment': 'another ran the same assignment', 'other-lines': 'another ran' },
  to: 'to',
  sentTo: 'sent to',
  missed: 'did not reach',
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
    last: 'envió su último mensaje',
    interrupted: 'tuvo un hilo interrumpido',
    meanwhile: { 'same-assignment': 'otro ejecutó la misma asignación', 'other-lines': 'otro se ejecutó' },
    to: 'a',
    sentTo: 'envió a',
    missed: 'no llegó a',
    step: 'paso',
    steps: 'pasos',
    listing: 'Las líneas del programa en estos pasos',
    legend:
      'Las líneas marcadas se ejecutaron; eso no significa que estén mal. En el diagrama, «←» lleva a quien hizo la llamada, y «tras» indica la última instrucción de cada función que acababa de ejecutarse.',
  },
};
