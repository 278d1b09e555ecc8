/** What introduces the `sim` command after a run, in the terminal and on the page. */
import type { ByLanguage } from '../../harness/contract/language.ts';

const english = {
  afterPass: 'One run tries few timings. The simulator searches further:',
  afterFailure: 'The simulator can search for this failure and shrink it, but may miss it:',
};

export const searchWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    afterPass: 'Una ejecución prueba pocos órdenes de eventos. El simulador busca más a fondo:',
    afterFailure: 'El simulador puede buscar esta violación y reducirla, pero quizá no la encuentre:',
  },
};
