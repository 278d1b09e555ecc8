/** Spanish for the evidence that a run lacks. The English is the gap's own text. */
import type { Gap } from '../../harness/contract/results.ts';
import { es } from './es.ts';

export function gapInSpanish({
  code,
  operations = [],
  keys = [],
  faults = [],
  nodes = [],
  files = [],
  error,
}: Gap): string {
  const [kinds, where] = [operations.join(', '), nodes.join(', ')];
  const reason = error === undefined ? '' : `: ${es.translate(error)}`;
  const quoted = reason && `; error${where && ` en ${where}`}${reason}`;
  const isOne = nodes.length === 1;
  switch (code) {
    case 'no-fault':
      if (files.length > 0)
        return `el corte de energía no alcanzó los datos del programa (${files.join(', ')}). Deben estar en la carpeta de datos del nodo, fuera de .cache, y escribirse sin mmap ni O_DIRECT`;
      return error === undefined
        ? `no se inyectó ningún fallo: la ejecución terminó antes del primero (${faults.join(', ')})`
        : `no se pudo inyectar ninguno de los fallos previstos (${es.translate(error)})`;
    case 'no-success':
      return kinds === ''
        ? 'nada que comprobar: el historial no tiene operaciones'
        : `datos insuficientes: ninguna operación de estos tipos tuvo éxito: ${kinds}${quoted}`;
    case 'no-final':
      return `fallaron operaciones finales (${kinds}${keys.length > 0 ? ` sobre ${keys.join(', ')}` : ''}) en todos sus intentos, así que pueden haberse perdido escrituras confirmadas${quoted}`;
    case 'no-write':
      return `ninguna escritura tuvo éxito después de reparar los fallos${quoted}`;
    case 'no-response':
      return `${where} nunca ${isOne ? 'respondió' : 'respondieron'}${reason}`;
    case 'no-end':
      return 'el simulador abandonó la ejecución antes de su final';
    case 'no-situation':
      return `la situación de la prueba no llegó a darse, así que no demuestra nada${reason}`;
    case 'no-failover':
      return `la prueba necesita un nuevo líder, pero en dos intentos la mayoría no atendió ninguna petición sin el anterior${reason}`;
    case 'no-restart':
      return `${where} no ${isOne ? 'pudo' : 'pudieron'} reiniciarse${reason}`;
  }
}
