/** The words of a lane diagram, most of them for tooltips and screen readers. */
import type { ByLanguage } from '../../harness/contract/language.ts';
import { atSeconds } from '../data/format.ts';

const english = {
  frame: {
    minimal: 'Timeline of the minimal counterexample',
    surroundings: 'Timeline of the operations around the violation',
  },
  title: { minimal: 'Minimal counterexample for violation', surroundings: 'Operations around violation' },
  minimal: (shown: number, all: number) =>
    `${shown} of ${all} operations, one lane per process${shown < all ? '' : '; these are enough to prove the violation'}.`,
  surroundings: (shown: number, outlined: number) =>
    `${shown} operations, one lane per process; the ${outlined} outlined ones prove the violation.`,
  onlyDeciding: 'Only the deciding operations are drawn. A wider window shows the others.',
  culprit: 'The incorrect one is',
  event: (index: number, operation: string, client: string) => `event ${index}: ${operation} by ${client}`,
  from: (timeNs: number) => `from ${atSeconds(timeNs)}`,
  span: (fromNs: number, toNs: number) => `${atSeconds(fromNs)} to ${atSeconds(toNs)}`,
  step: (step: number, state: string) => `step ${step} of a valid order; the state is then ${state}`,
};

export const laneWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    frame: {
      minimal: 'Línea de tiempo del contraejemplo mínimo',
      surroundings: 'Línea de tiempo de las operaciones cercanas a la violación',
    },
    title: {
      minimal: 'Contraejemplo mínimo de la violación',
      surroundings: 'Operaciones alrededor de la violación',
    },
    minimal: (shown, all) =>
      `${shown} de ${all} operaciones, una fila por cliente.${shown < all ? '' : ' Bastan para demostrar la violación.'}`,
    surroundings: (shown, outlined) =>
      `${shown} operaciones, una fila por cliente; las ${outlined} con borde demuestran la violación.`,
    onlyDeciding: 'Solo se dibujan las operaciones decisivas. Una ventana más ancha muestra las demás.',
    culprit: 'La operación incorrecta es',
    event: (index, operation, client) => `evento ${index}: ${operation}, del ${client}`,
    from: (timeNs) => `desde ${atSeconds(timeNs, 'es')}`,
    span: (fromNs, toNs) => `de ${atSeconds(fromNs, 'es')} a ${atSeconds(toNs, 'es')}`,
    step: (step, state) => `paso ${step} de un orden válido; el estado queda en ${state}`,
  },
};
