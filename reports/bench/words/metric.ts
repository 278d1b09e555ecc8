/** The words of a subject's metrics. */
import type { ByLanguage } from '../../../harness/contract/language.ts';
import { plural, pluralEs } from '../../data/format.ts';

const english = {
  freshAfter: (afterMs: number) => `fresh after ${afterMs} ms`,
  readMedian: 'read median',
  writeMedian: 'write median',
  meanLatency: 'mean latency',
  throughput: 'throughput',
  oneNodeDown: 'one node down',
  availability: 'availability',
  lostDisksSurvived: 'lost disks survived',
  missing: '– not measured',
  notLinearizable: '✗ not linearizable',
  notClaimed: '– not claimed to be linearizable',
  isLinearizable: '✓ linearizable',
  linearizabilityUnknown: '? linearizability unknown',
  nodeDownUntested: '– one node down: not measured',
  nodeDownStopsBoth: '✗ one node down: reads and writes fail',
  nodeDownStops: (stopped: string) => `✗ one node down: ${stopped}`,
  served: (failures: number) => `✓ served with ${plural(failures, 'node')} down`,
  canLoseWrites: '✗ one node lost: can lose writes',
  survives: (failures: number) => `✓ survives ${plural(failures, 'node failure')}`,
  verdict: 'Verdict',
};

export const metricWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    freshAfter: (afterMs) => `al día tras ${afterMs} ms`,
    readMedian: 'mediana de lectura',
    writeMedian: 'mediana de escritura',
    meanLatency: 'latencia media',
    throughput: 'rendimiento',
    oneNodeDown: 'un nodo caído',
    availability: 'disponibilidad',
    lostDisksSurvived: 'discos perdidos que tolera',
    missing: '– sin medir',
    notLinearizable: '✗ no linealizable',
    notClaimed: '– no promete ser linealizable',
    isLinearizable: '✓ linealizable',
    linearizabilityUnknown: '? linealizabilidad desconocida',
    nodeDownUntested: '– un nodo caído: sin medir',
    nodeDownStopsBoth: '✗ un nodo caído: fallan lecturas y escrituras',
    nodeDownStops: (stopped) => `✗ un nodo caído: ${stopped}`,
    served: (failures) => `✓ atendió con ${pluralEs(failures, 'nodo caído', 'nodos caídos')}`,
    canLoseWrites: '✗ un nodo perdido: puede perder escrituras',
    survives: (failures) => `✓ sobrevive al fallo de ${pluralEs(failures, 'nodo')}`,
    verdict: 'Veredicto',
  },
};
