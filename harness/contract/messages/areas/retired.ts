/** Messages that only the results and gradebooks of earlier releases hold. They are kept so that those can be translated. */
import { entry, type Texts } from '../message.ts';

export const retiredMessages = {
  'blank-reads': entry<Texts<'names' | 'value'>>({
    en: ({ names, value }) =>
      `too little to check: every ${names} returned ${value}. Return the replica's data as JSON`,
    es: ({ names, value }) =>
      `datos insuficientes: cada ${names} devolvió ${value}. Devuelve los datos de la réplica como JSON`,
  }),
  'search-gave-up': entry<Texts<'check'>>({
    en: ({ check }) =>
      `the search of ${check} gave up, so the pass rests on the other checks. It gets further with fewer clients, or fewer operations of unknown outcome`,
    es: ({ check }) =>
      `la búsqueda de ${check} se abandonó, así que el resultado se basa en las demás comprobaciones. Llega más lejos con menos clientes o con menos operaciones de resultado desconocido`,
  }),
  'language-not-simulated': entry({
    en: () => 'only Python, JavaScript and TypeScript can be simulated',
    es: () => 'solo se pueden simular Python, JavaScript y TypeScript',
  }),
  'with-opt-out': entry<Texts<'accusation' | 'advice'>>({
    en: ({ accusation, advice }) => `${accusation} If that response can mean something else, ${advice}.`,
    es: ({ accusation, advice }) => `${accusation} Si esa respuesta puede significar otra cosa, ${advice}.`,
  }),
  'declare-refusals': entry<Texts<'kind'>>({
    en: ({ kind }) =>
      `name the true refusals in api.operations.${kind}.refusals of submission.json, or set it to {} for none`,
    es: ({ kind }) =>
      `indica los rechazos verdaderos en api.operations.${kind}.refusals de submission.json, o pon {} si no hay ninguno`,
  }),
  'throw-rejected': entry({
    en: () => 'throw Rejected, instead of throwing Refused or returning false',
    es: () => 'lanza Rejected, en lugar de lanzar Refused o devolver false',
  }),
  'send-another-code': entry({
    en: () => 'send the error code 11 (unavailable) or 30 (aborted), instead of 20 or 22',
    es: () => 'envía el código de error 11 (no disponible) o 30 (abortada), en lugar de 20 o 22',
  }),
};
