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
  reasons: {
    ran: (node: string, count: number) => `${node} ran ${count === 1 ? 'it' : 'them'}`,
    at: (time: string) => `at ${time}`,
    threw: (node: string) => `${node} had an exception here`,
    started: 'while the cluster started',
    restarted: (time: string) => `when it started again, at ${time}`,
    silence: (time: string) =>
      `when it started, and for ${time} before the offending operation no node sent anything while clients were idle`,
    sent: (to: string, label: string) => `and sent ${to} “${label}”`,
    received: (from: string, label: string) => `on receiving “${label}” from ${from}`,
    during: (request: string) => `during “${request}”`,
    beforeState: (node: string, state: string) => `before the state of ${node} showed ${state}`,
    unasked: 'while clients were idle',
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
    reasons: {
      ran: (node, count) => `${node} ${count === 1 ? 'lo' : 'los'} ejecutó`,
      at: (time) => `a los ${time}`,
      threw: (node) => `${node} tuvo aquí una excepción`,
      started: 'durante el arranque del clúster',
      restarted: (time) => `al volver a arrancar, a los ${time}`,
      silence: (time) =>
        `al arrancar, y en los ${time} previos a la operación incorrecta ningún nodo envió nada con los clientes inactivos`,
      sent: (to, label) => `y envió a ${to} «${label}»`,
      received: (from, label) => `al recibir «${label}» de ${from}`,
      during: (request) => `durante «${request}»`,
      beforeState: (node, state) => `antes de que el estado de ${node} mostrara ${state}`,
      unasked: 'con los clientes inactivos',
    },
    step: 'paso',
    steps: 'pasos',
    listing: 'Las líneas del programa en estos pasos',
    legend:
      'Las líneas marcadas se ejecutaron; eso no significa que estén mal. En el diagrama, «←» lleva a quien hizo la llamada, y «tras» indica la última instrucción de cada función que acababa de ejecutarse.',
  },
};
