/** The words of the section on the method. */
import type { ByLanguage } from '../../../harness/contract/language.ts';

const english = {
  best: 'Best',
  aboutBest:
    'The configuration with the lowest mean latency under the first load in the table below, among those that meet the requirements and have no errors. Latencies within 5 % tie. A configuration never wins a tie against one that is at least as fast, available and durable, and better in one of these; otherwise the smaller cluster wins, then the more available. Deployments across regions are ranked by the latency computed from the round trips, which does not depend on the seed.',
  latency: 'Latency',
  aboutLatency:
    'Operations arrive as a Poisson process, whether or not earlier ones have finished. Latency is measured from the scheduled start, so stalls are not hidden. Failed operations are excluded; an error rate of 1 % or more is shown next to the configuration’s name.',
  throughput: 'Throughput',
  aboutThroughput:
    'Each client sends its next request as soon as it gets a response. On real processes, the number of clients doubles until throughput stops growing. If there is a leader, it receives all requests, even reads that followers could serve. The gRPC client and database drivers use more CPU than the HTTP client, so their throughput cannot be compared with HTTP results. Simulated runs always use 16 clients, because computation takes no virtual time and throughput would grow without limit. ≥ marks a system that was not saturated: its maximum is at least that.',
  fresh: 'Fresh',
  aboutFresh:
    'A probe writes a value and reads it back a fixed time after the acknowledgement, without faults or competing writes. The read is fresh if it returns that write or a later one.',
  linearizable: 'Linearizable',
  aboutLinearizable:
    'Every operation appears to take effect at a single instant between its request and its response, so no read misses a write that was acknowledged before it started, even with faults.',
  oneNodeDown: 'One node down',
  aboutNodeDown:
    'A configuration serves if its reads and writes succeed again while the node stays down. As a percentage, it is the share of operations that succeeded during the whole outage, including any failover. For systems with a leader, the worse of two results is shown: with the leader down, and with a follower down.',
  aboutP99:
    '99 % of operations are at least this fast. A percentile is shown only if at least 20 samples lie above it; with fewer, a lower one takes its place.',
  aboutDash: 'Not measured, or too few samples.',
  prediction: 'Predicted',
  aboutPrediction:
    'Freshness is predicted as in “Probabilistically Bounded Staleness” (PBS; Bailis et al., VLDB 2012), with two differences. Here the coordinator may be a replica, so it needs no link to reach its own copy; and clients are one hop away, during which a write keeps spreading. On the paper’s networks, that hop and the coordinator’s disk take the delays of the network in virtual time. With three nodes and r=1 w=1, the paper has 43.9 % of reads fresh at once on lnkd-disk, and 97.4 % on lnkd-ssd.',
  method: 'Method',
  network: 'Network',
  name: 'name',
  regions: 'regions',
  environment: 'Environment',
  seed: 'seed',
  reproduce: 'Reproduce',
  load: 'load',
  reads: 'reads',
  writes: 'writes',
  samples: 'samples',
  probes: 'probes',
  clientTimeout: 'client timeout',
  derived: 'options derived from the network',
  keys: 'keys',
  offeredRate: 'offered ops/s',
  runsEach: 'runs each',
  operations: 'operations',
  errors: 'errors',
  dropped: 'dropped',
  startLagP99: 'start lag (p99)',
  uniform: 'uniform',
  zipfian: 'zipfian',
  ofCapacity: (share: string) => `${share} of the lowest closed-loop throughput`,
  repeated: (runs: number) => `${runs} repeated because the machine was busy`,
  stillAffected: (runs: number) => `${runs} still affected`,
  within: (region: string) => `within ${region}`,
  fromTo: (from: string, to: string) => `${from} to ${to}`,
  slowerWrites: (otherText: string, writeText: string) => `${otherText}; writes: ${writeText}`,
  exponential: (min: string, mean: string) => `${min} plus an exponential delay with mean ${mean}`,
  pareto: (share: string, scale: string, shape: number, perMs: number) =>
    `${share} Pareto (from ${scale}, shape ${shape}), otherwise exponential (${perMs} per ms)`,
};

export const methodWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    best: 'La mejor',
    aboutBest:
      'La configuración con menor latencia media bajo la primera carga de la tabla de abajo, entre las que cumplen los requisitos y no tienen errores. Las latencias que difieren hasta un 5 % empatan. Una configuración nunca gana un empate a otra al menos igual de rápida, disponible y duradera, y mejor en algo de ello; en los demás casos gana el clúster más pequeño, y después el más disponible. Los despliegues entre regiones se ordenan por la latencia calculada con los tiempos de ida y vuelta, que no depende de la semilla.',
    latency: 'Latencia',
    aboutLatency:
      'Las operaciones llegan según un proceso de Poisson, hayan terminado o no las anteriores. La latencia se mide desde el inicio programado, para no ocultar los bloqueos. Se excluyen las operaciones fallidas; una tasa de errores del 1 % o más se muestra junto al nombre de la configuración.',
    throughput: 'Rendimiento',
    aboutThroughput:
      'Cada cliente envía su siguiente petición en cuanto recibe una respuesta. En procesos reales, el número de clientes se duplica hasta que el rendimiento deja de crecer. Si hay un líder, recibe todas las peticiones, incluso las lecturas que podrían atender los seguidores. El cliente gRPC y los controladores de bases de datos usan más CPU que el cliente HTTP, así que su rendimiento no es comparable con el de HTTP. Las simulaciones usan siempre 16 clientes, porque el cálculo no consume tiempo virtual y el rendimiento crecería sin límite. ≥ indica que el sistema no se saturó: su máximo es al menos ese.',
    fresh: 'Al día',
    aboutFresh:
      'Una sonda escribe un valor y lo lee un tiempo fijo después de la confirmación, sin fallos ni escrituras concurrentes. La lectura está al día si devuelve esa escritura o una posterior.',
    linearizable: 'Linealizable',
    aboutLinearizable:
      'Cada operación parece surtir efecto en un único instante entre su petición y su respuesta, así que ninguna lectura omite una escritura confirmada antes de su inicio, ni siquiera con fallos.',
    oneNodeDown: 'Un nodo caído',
    aboutNodeDown:
      'Una configuración atiende si sus lecturas y escrituras vuelven a tener éxito mientras el nodo sigue caído. Como porcentaje, es la proporción de operaciones con éxito durante toda la caída, incluido el cambio de líder. En sistemas con líder se muestra el peor de dos resultados: con el líder caído y con un seguidor caído.',
    aboutP99:
      'El 99 % de las operaciones es al menos así de rápido. Un percentil solo se muestra si hay 20 muestras o más por encima; con menos, se muestra otro más bajo.',
    aboutDash: 'Sin medir, o con muy pocas muestras.',
    prediction: 'Previsto',
    aboutPrediction:
      'Las lecturas al día se predicen como en «Probabilistically Bounded Staleness» (PBS; Bailis et al., VLDB 2012), con dos diferencias. Aquí el coordinador puede ser una réplica, así que no necesita un enlace para llegar a su copia; y los clientes están a un salto, durante el cual la escritura sigue propagándose. En las redes del artículo, ese salto y el disco del coordinador tienen los retardos de la red en tiempo virtual. Con tres nodos y r=1 w=1, el artículo da un 43,9 % de lecturas al día de inmediato en lnkd-disk, y un 97,4 % en lnkd-ssd.',
    method: 'Método',
    network: 'Red',
    name: 'nombre',
    regions: 'regiones',
    environment: 'Entorno',
    seed: 'semilla',
    reproduce: 'Reproducir',
    load: 'carga',
    reads: 'lecturas',
    writes: 'escrituras',
    samples: 'muestras',
    probes: 'sondas',
    clientTimeout: 'espera del cliente',
    derived: 'opciones derivadas de la red',
    keys: 'claves',
    offeredRate: 'ops/s ofrecidas',
    runsEach: 'ejecuciones de cada una',
    operations: 'operaciones',
    errors: 'errores',
    dropped: 'descartadas',
    startLagP99: 'retraso al iniciar (p99)',
    uniform: 'uniformes',
    zipfian: 'de Zipf',
    ofCapacity: (share) => `${share} del menor rendimiento en bucle cerrado`,
    repeated: (runs) => `repetidas por estar ocupada la máquina: ${runs}`,
    stillAffected: (runs) => `aún afectadas: ${runs}`,
    within: (region) => `dentro de ${region}`,
    fromTo: (from, to) => `de ${from} a ${to}`,
    slowerWrites: (otherText, writeText) => `${otherText}; escrituras: ${writeText}`,
    exponential: (min, mean) => `${min} más un retardo exponencial de media ${mean}`,
    pareto: (share, scale, shape, perMs) =>
      `${share} Pareto (desde ${scale}, forma ${shape}), el resto exponencial (${perMs} por ms)`,
  },
};
