/** What introduces the `sim` command after a run, in the terminal and on the page. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Validity } from '../../harness/contract/verdict.ts';

const english = {
  afterPass: 'One run tries few timings. The simulator searches further:',
  afterFailure: 'The simulator can search for this failure and shrink it, but may miss it:',
  afterOutage:
    'In the simulator, a cluster that stops writing does so again in each replay, and shows every message:',
};

const searchWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    afterPass: 'Una ejecución prueba pocos órdenes de eventos. El simulador busca más a fondo:',
    afterFailure: 'El simulador puede buscar esta violación y reducirla, pero quizá no la encuentre:',
    afterOutage:
      'En el simulador, un clúster que deja de escribir vuelve a hacerlo en cada repetición, y muestra todos los mensajes:',
  },
};

export function searchIntroduction(valid: Validity, language: Language): string {
  const { afterPass, afterFailure, afterOutage } = searchWords[language];
  if (valid === 'unknown') return afterOutage;
  return valid ? afterPass : afterFailure;
}
