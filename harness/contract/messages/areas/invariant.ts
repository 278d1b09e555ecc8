/** How the nodes' states break an invariant. */
import { entry, type Texts } from '../message.ts';

export const invariantMessages = {
  'across-restart': entry({
    en: () => ' across a restart',
    es: () => ' tras un reinicio',
  }),
  term: entry({
    en: () => 'term',
    es: () => 'el término',
  }),
  epoch: entry({
    en: () => 'epoch',
    es: () => 'la época',
  }),
  committed: entry({
    en: () => 'committed',
    es: () => 'confirmada',
  }),
  safe: entry({
    en: () => 'safe',
    es: () => 'segura',
  }),
  'term-decreased': entry<Texts<'node' | 'bound' | 'term' | 'when'>>({
    en: ({ node, bound, term, when }) => `${node} went back from term ${bound} to ${term}${when}`,
    es: ({ node, bound, term, when }) => `${node} retrocedió del término ${bound} al ${term}${when}`,
  }),
  'two-raft-leaders': entry<Texts<'node' | 'otherNode' | 'term'>>({
    en: ({ node, otherNode, term }) => `${node} and ${otherNode} are both leaders in term ${term}`,
    es: ({ node, otherNode, term }) => `${node} y ${otherNode} son ambos líderes en el término ${term}`,
  }),
  'own-vote-forgotten': entry<Texts<'node' | 'term'>>({
    en: ({ node, term }) => `${node} voted for itself in term ${term}, and forgot it across a restart`,
    es: ({ node, term }) => `${node} votó por sí mismo en el término ${term}, y lo olvidó tras un reinicio`,
  }),
  'voted-twice': entry<Texts<'node' | 'candidate' | 'term' | 'otherCandidate'>>({
    en: ({ node, candidate, term, otherCandidate }) =>
      `${node} voted for ${candidate} in term ${term}, and then voted for ${otherCandidate}`,
    es: ({ node, candidate, term, otherCandidate }) =>
      `${node} votó por ${candidate} en el término ${term}, y después votó por ${otherCandidate}`,
  }),
  'led-without-majority': entry<Texts<'node' | 'term' | 'votes' | 'nodes'>>({
    en: ({ node, term, votes, nodes }) =>
      `${node} sent messages as the leader of term ${term}, but had at most ${votes} of ${nodes} votes in that term, counting its own`,
    es: ({ node, term, votes, nodes }) =>
      `${node} envió mensajes como líder del término ${term}, pero tenía como máximo ${votes} de ${nodes} votos en ese término, contando el suyo`,
  }),
  'restored-backwards': entry<Texts<'node' | 'index' | 'after'>>({
    en: ({ node, index, after }) =>
      `${node} had applied index ${after}, and then moved its service back to a snapshot of index ${index}`,
    es: ({ node, index, after }) =>
      `${node} había aplicado el índice ${after}, y después hizo retroceder su servicio a una instantánea del índice ${index}`,
  }),
  'committed-past-log': entry<Texts<'node' | 'committed' | 'end'>>({
    en: ({ node, committed, end }) =>
      `${node} has committed entry ${committed}, but its log ends at index ${end}`,
    es: ({ node, committed, end }) =>
      `${node} ha confirmado la entrada ${committed}, pero su log termina en el índice ${end}`,
  }),
  // Only in stored runs.
  'assuming-whole-logs': entry<Texts<'finding' | 'first'>>({
    en: ({ finding, first }) =>
      `${finding} (assuming that "log" starts at the first entry, and that "commit" counts from ${first}; after a snapshot, add "logFrom")`,
    es: ({ finding, first }) =>
      `${finding} (suponiendo que "log" empieza en la primera entrada, y que "commit" cuenta desde ${first}; tras una instantánea, añade "logFrom")`,
  }),
  // This and the next are only in stored runs.
  'short-without-snapshot': entry<Texts<'node' | 'committed' | 'end' | 'otherNode'>>({
    en: ({ node, committed, end, otherNode }) =>
      `${node} has committed entry ${committed}, but its log ends at index ${end}. No snapshot explains that, because its terms fit no later part of ${otherNode}'s log`,
    es: ({ node, committed, end, otherNode }) =>
      `${node} ha confirmado la entrada ${committed}, pero su log termina en el índice ${end}. Ninguna instantánea lo explica, porque sus términos no encajan en ninguna parte posterior del log de ${otherNode}`,
  }),
  'own-term-lost': entry<Texts<'node' | 'term' | 'lastTerm'>>({
    en: ({ node, term, lastTerm }) =>
      `${node} lost its entries of term ${term} while in that term: its log then ended with one of term ${lastTerm}`,
    es: ({ node, term, lastTerm }) =>
      `${node} perdió sus entradas del término ${term} estando en ese término: después, su log terminaba con una del término ${lastTerm}`,
  }),
  'raft-leader-overwrote': entry<Texts<'node' | 'term' | 'index'>>({
    en: ({ node, term, index }) =>
      `${node}, leader of term ${term}, overwrote or deleted its log entry at index ${index}`,
    es: ({ node, term, index }) =>
      `${node}, líder del término ${term}, sobrescribió o eliminó la entrada de su log en el índice ${index}`,
  }),
  'committed-entry-lost': entry<Texts<'node' | 'index'>>({
    en: ({ node, index }) =>
      `${node} had committed entry ${index} before a restart, and lacked it afterwards`,
    es: ({ node, index }) =>
      `${node} había confirmado la entrada ${index} antes de un reinicio, y después no la tenía`,
  }),
  'entry-lost': entry<Texts<'node' | 'index' | 'when' | 'term'>>({
    en: ({ node, index, when, term }) =>
      `${node} lost entry ${index}${when} while in term ${term}, so no later leader had overwritten it`,
    es: ({ node, index, when, term }) =>
      `${node} perdió la entrada ${index}${when} estando en el término ${term}, así que ningún líder posterior la había sobrescrito`,
  }),
  'two-logs': entry<Texts<'node'>>({
    en: ({ node }) => `two logs of ${node}`,
    es: ({ node }) => `dos logs de ${node}`,
  }),
  'logs-differ-before': entry<Texts<'who' | 'term' | 'index'>>({
    en: ({ who, term, index }) =>
      `${who} both have an entry of term ${term} at index ${index}, but differ before it`,
    es: ({ who, term, index }) =>
      `${who} tienen una entrada del término ${term} en el índice ${index}, pero difieren antes de ella`,
  }),
  'entry-without-leader': entry<Texts<'node' | 'term' | 'index' | 'leader' | 'end'>>({
    en: ({ node, term, index, leader, end }) =>
      `${node} has an entry of term ${term} at index ${index} that no leader made: the log of ${leader}, which leads that term, still ends at index ${end}`,
    es: ({ node, term, index, leader, end }) =>
      `${node} tiene una entrada del término ${term} en el índice ${index} que no creó ningún líder: el log de ${leader}, que lidera ese término, aún termina en el índice ${end}`,
  }),
  'applied-commands-differ': entry<Texts<'node' | 'command' | 'index' | 'otherNode' | 'otherCommand'>>({
    en: ({ node, command, index, otherNode, otherCommand }) =>
      `${node} applied ${command} at index ${index}, but ${otherNode} then applied ${otherCommand} there`,
    es: ({ node, command, index, otherNode, otherCommand }) =>
      `${node} aplicó ${command} en el índice ${index}, pero después ${otherNode} aplicó allí ${otherCommand}`,
  }),
  'commits-differ': entry<Texts<'node' | 'term' | 'index' | 'otherNode' | 'otherTerm'>>({
    en: ({ node, term, index, otherNode, otherTerm }) =>
      `${node} committed an entry of term ${term} at index ${index}, but ${otherNode} then committed one of term ${otherTerm} there`,
    es: ({ node, term, index, otherNode, otherTerm }) =>
      `${node} confirmó una entrada del término ${term} en el índice ${index}, pero después ${otherNode} confirmó allí una del término ${otherTerm}`,
  }),
  'raft-leader-incomplete': entry<Texts<'node' | 'ledIn' | 'index' | 'term' | 'otherNode' | 'since'>>({
    en: ({ node, ledIn, index, term, otherNode, since }) =>
      `${node} is the leader in term ${ledIn} but lacks entry ${index} (from term ${term}), which ${otherNode} considered committed in term ${since}`,
    es: ({ node, ledIn, index, term, otherNode, since }) =>
      `${node} es el líder en el término ${ledIn}, pero le falta la entrada ${index} (del término ${term}), que ${otherNode} consideraba confirmada en el término ${since}`,
  }),
  'causal-write': entry<Texts<'sequence' | 'origin' | 'key' | 'dependencies'>>({
    en: ({ sequence, origin, key, dependencies }) =>
      `write ${sequence} of node ${origin} (${key}), which depends on ${dependencies || 'no other write'}`,
    es: ({ sequence, origin, key, dependencies }) =>
      `la escritura ${sequence} del nodo ${origin} (${key}), que ${dependencies ? `depende de ${dependencies}` : 'no depende de ninguna otra'}`,
  }),
  'vector-decreased': entry<Texts<'node' | 'before' | 'applied'>>({
    en: ({ node, before, applied }) => `the applied vector of ${node} went back from ${before} to ${applied}`,
    es: ({ node, before, applied }) =>
      `el vector de escrituras aplicadas de ${node} retrocedió de ${before} a ${applied}`,
  }),
  'applied-early': entry<Texts<'node' | 'write' | 'now'>>({
    en: ({ node, write, now }) => `${node} applied ${write}, while its applied vector was only ${now}`,
    es: ({ node, write, now }) =>
      `${node} aplicó ${write}, cuando su vector de escrituras aplicadas era solo ${now}`,
  }),
  'dependency-missing': entry<Texts<'node' | 'sequence' | 'origin' | 'needed' | 'applied'>>({
    en: ({ node, sequence, origin, needed, applied }) =>
      `${node} has applied write ${sequence} of node ${origin}, which depends on ${needed}, but its applied vector is only ${applied}`,
    es: ({ node, sequence, origin, needed, applied }) =>
      `${node} ha aplicado la escritura ${sequence} del nodo ${origin}, que depende de ${needed}, pero su vector de escrituras aplicadas es solo ${applied}`,
  }),
  'write-ignores-past': entry<Texts<'node' | 'given' | 'write' | 'applied' | 'lamport'>>({
    en: ({ node, given, write, applied, lamport }) =>
      `${node} gave timestamp ${given} to ${write}. A new write must depend on all applied writes (${applied}) and have a timestamp above ${lamport}`,
    es: ({ node, given, write, applied, lamport }) =>
      `${node} dio la marca de tiempo ${given} a ${write}. Una escritura nueva debe depender de todas las aplicadas (${applied}) y tener una marca mayor que ${lamport}`,
  }),
  'write-renumbered': entry<Texts<'node' | 'write' | 'text' | 'other'>>({
    en: ({ node, write, text, other }) =>
      `${node} applied ${write} as ${text}, but another node applied it as ${other}`,
    es: ({ node, write, text, other }) =>
      `${node} aplicó ${write} como ${text}, pero otro nodo la aplicó como ${other}`,
  }),
  'older-version': entry<Texts<'node' | 'before' | 'key' | 'version'>>({
    en: ({ node, before, key, version }) =>
      `${node} replaced version ${before} of ${key} with the older version ${version}`,
    es: ({ node, before, key, version }) =>
      `${node} reemplazó la versión ${before} de ${key} por la versión más antigua ${version}`,
  }),
  'states-differ': entry<Texts<'node' | 'otherNode' | 'vector'>>({
    en: ({ node, otherNode, vector }) =>
      `${node} and ${otherNode} have applied the same writes (version vector ${vector}), but their states differ`,
    es: ({ node, otherNode, vector }) =>
      `${node} y ${otherNode} han aplicado las mismas escrituras (vector de versiones ${vector}), pero sus estados difieren`,
  }),
  'state-shrank': entry<Texts<'node' | 'before' | 'now'>>({
    en: ({ node, before, now }) =>
      `${node} went from ${before} to ${now}, which does not include the earlier state`,
    es: ({ node, before, now }) =>
      `${node} pasó de tener ${before} a tener ${now}, que no incluye el estado anterior`,
  }),
  'the-counter': entry({
    en: () => 'the counter',
    es: () => 'el contador',
  }),
  'merge-invented': entry<Texts<'node' | 'state' | 'all'>>({
    en: ({ node, state, all }) =>
      `${node} has ${state} after a merge, but merging all earlier states gives only ${all}`,
    es: ({ node, state, all }) =>
      `${node} tiene ${state} tras una fusión, pero al fusionar todos los estados anteriores solo se obtiene ${all}`,
  }),
  'stamp-reused': entry<Texts<'stamp' | 'key' | 'value' | 'node' | 'known'>>({
    en: ({ stamp, key, value, node, known }) =>
      `${stamp} of ${key} identifies ${value} on ${node}, but ${known} on another replica`,
    es: ({ stamp, key, value, node, known }) =>
      `${stamp} de ${key} identifica a ${value} en ${node}, pero a ${known} en otra réplica`,
  }),
  'below-zero': entry<Texts<'node' | 'left' | 'state'>>({
    en: ({ node, left, state }) => `a decrement on ${node} took the total to ${left}: ${state}`,
    es: ({ node, left, state }) => `un decremento en ${node} dejó el total en ${left}: ${state}`,
  }),
  'delta-discarded': entry<Texts<'node' | 'peer' | 'state'>>({
    en: ({ node, peer, state }) => `${node} assumes that ${peer} has ${state}, but ${peer} does not`,
    es: ({ node, peer, state }) => `${node} supone que ${peer} tiene ${state}, pero no es así`,
  }),
  'version-lost': entry<Texts<'node' | 'lost' | 'now'>>({
    en: ({ node, lost, now }) => `${node} lost ${lost}; it now has ${now}`,
    es: ({ node, lost, now }) => `${node} perdió ${lost}; ahora tiene ${now}`,
  }),
  'counter-reused': entry<Texts<'node' | 'key' | 'wrote' | 'last'>>({
    en: ({ node, key, wrote, last }) =>
      `${node} wrote ${key} with counter ${wrote}, but had already used counter ${last}`,
    es: ({ node, key, wrote, last }) =>
      `${node} escribió ${key} con el contador ${wrote}, pero ya había usado el contador ${last}`,
  }),
  'counter-invented': entry<Texts<'node' | 'versions' | 'held'>>({
    en: ({ node, versions, held }) => `${node} holds ${versions} but never made a write with counter ${held}`,
    es: ({ node, versions, held }) =>
      `${node} tiene ${versions}, pero nunca hizo una escritura con el contador ${held}`,
  }),
  'context-ignored': entry<Texts<'node' | 'key' | 'given' | 'seen'>>({
    en: ({ node, key, given, seen }) =>
      `${node} wrote ${key} with clock ${given}, although its client had seen ${seen}`,
    es: ({ node, key, given, seen }) =>
      `${node} escribió ${key} con el reloj ${given}, aunque su cliente había visto ${seen}`,
  }),
  'clock-reused': entry<Texts<'node' | 'version' | 'known'>>({
    en: ({ node, version, known }) =>
      `${node} holds ${version}, but another node has ${known} with the same clock`,
    es: ({ node, version, known }) =>
      `${node} tiene ${version}, pero otro nodo tiene ${known} con el mismo reloj`,
  }),
  'epoch-decreased': entry<Texts<'node' | 'before' | 'now'>>({
    en: ({ node, before, now }) => `${node} went back from epoch ${before} to ${now}`,
    es: ({ node, before, now }) => `${node} retrocedió de la época ${before} a la ${now}`,
  }),
  'safe-entry-lost': entry<Texts<'node' | 'safeIndex'>>({
    en: ({ node, safeIndex }) => `${node} lost entry ${safeIndex}, which it knew to be safe (committed)`,
    es: ({ node, safeIndex }) => `${node} perdió la entrada ${safeIndex}, que sabía segura (confirmada)`,
  }),
  'reads-past-log': entry<Texts<'node' | 'shownIndex' | 'lastIndex'>>({
    en: ({ node, shownIndex, lastIndex }) =>
      `${node} serves reads that reflect entries up to index ${shownIndex}, but its log ends at index ${lastIndex}`,
    es: ({ node, shownIndex, lastIndex }) =>
      `${node} atiende lecturas que reflejan las entradas hasta el índice ${shownIndex}, pero su log termina en el índice ${lastIndex}`,
  }),
  'outdated-leader': entry<Texts<'node' | 'leader' | 'term' | 'latestTerm'>>({
    en: ({ node, leader, term, latestTerm }) =>
      `${node} still uses ${leader}, the leader of term ${term}, although it knows of a leader in term ${latestTerm}`,
    es: ({ node, leader, term, latestTerm }) =>
      `${node} sigue usando a ${leader}, el líder del término ${term}, aunque conoce a un líder del término ${latestTerm}`,
  }),
  'held-hint': entry<Texts<'node' | 'key' | 'owner'>>({
    en: ({ node, key, owner }) => `${node} held a hinted write to ${key} for ${owner}`,
    es: ({ node, key, owner }) => `${node} guardaba para ${owner} una escritura pendiente de ${key}`,
  }),
  'lost-in-restart': entry<Texts<'held' | 'timestamp' | 'found'>>({
    en: ({ held, timestamp, found }) => `${held} at ${timestamp}, but has ${found} after its restart`,
    es: ({ held, timestamp, found }) => `${held} con la marca ${timestamp}; tras reiniciarse tiene: ${found}`,
  }),
  'timestamp-decreased': entry<Texts<'node' | 'earlier' | 'timestamp' | 'key'>>({
    en: ({ node, earlier, timestamp, key }) => `${node} went back from ${earlier} to ${timestamp} for ${key}`,
    es: ({ node, earlier, timestamp, key }) => `${node} retrocedió de ${earlier} a ${timestamp} en ${key}`,
  }),
  'held-key': entry<Texts<'node' | 'key'>>({
    en: ({ node, key }) => `${node} held ${key}`,
    es: ({ node, key }) => `${node} tenía ${key}`,
  }),
  'timestamp-reused': entry<Texts<'node' | 'timestamp' | 'key' | 'earlier'>>({
    en: ({ node, timestamp, key, earlier }) => `${node} issued ${timestamp} for ${key} after ${earlier}`,
    es: ({ node, timestamp, key, earlier }) =>
      `${node} emitió ${timestamp} para ${key}; antes había emitido: ${earlier}`,
  }),
  'quorum-not-reached': entry<Texts<'node' | 'key' | 'timestamp' | 'count' | 'holders'>>({
    en: ({ node, key, timestamp, count, holders }) =>
      `${node} returned ${key} at ${timestamp} to a client, but only ${count} of the required ${holders} replicas have it`,
    es: ({ node, key, timestamp, count, holders }) =>
      `${node} devolvió a un cliente ${key} con la marca ${timestamp}, pero solo la tienen ${count} de las ${holders} réplicas necesarias`,
  }),
  'commit-went-back': entry<Texts<'node' | 'bound' | 'commitIndex' | 'when'>>({
    en: ({ node, bound, commitIndex, when }) =>
      `the commit index of ${node} went back from ${bound} to ${commitIndex}${when}`,
    es: ({ node, bound, commitIndex, when }) =>
      `el índice de commit de ${node} retrocedió de ${bound} a ${commitIndex}${when}`,
  }),
  'commit-past-log': entry<Texts<'node' | 'commitIndex' | 'lastIndex'>>({
    en: ({ node, commitIndex, lastIndex }) =>
      `${node} has commit index ${commitIndex}, but its log ends at index ${lastIndex}`,
    es: ({ node, commitIndex, lastIndex }) =>
      `${node} tiene el índice de commit ${commitIndex}, pero su log termina en el índice ${lastIndex}`,
  }),
  'forgot-vote': entry({
    en: () => 'forgot it',
    es: () => 'lo olvidó',
  }),
  'then-voted': entry<Texts<'votedFor'>>({
    en: ({ votedFor }) => `then voted for ${votedFor}`,
    es: ({ votedFor }) => `después votó por ${votedFor}`,
  }),
  'vote-changed': entry<Texts<'node' | 'votedFor' | 'term' | 'later'>>({
    en: ({ node, votedFor, term, later }) => `${node} voted for ${votedFor} in term ${term}, and ${later}`,
    es: ({ node, votedFor, term, later }) => `${node} votó por ${votedFor} en el término ${term} y ${later}`,
  }),
  'two-leaders': entry<Texts<'leader' | 'node' | 'period' | 'term'>>({
    en: ({ leader, node, period, term }) => `${leader} and ${node} are both leaders in ${period} ${term}`,
    es: ({ leader, node, period, term }) => `${leader} y ${node} son ambos líderes en ${period} ${term}`,
  }),
  'leader-overwrote': entry<Texts<'node' | 'period' | 'term' | 'index'>>({
    en: ({ node, period, term, index }) =>
      `${node}, leader of ${period} ${term}, overwrote or deleted its log entry at index ${index}`,
    es: ({ node, period, term, index }) =>
      `${node}, líder en ${period} ${term}, sobrescribió o eliminó la entrada de su log en el índice ${index}`,
  }),
  'log-shrank': entry<Texts<'node' | 'before' | 'now'>>({
    en: ({ node, before, now }) =>
      `the log of ${node} shrank from ${before} to ${now} entries across a restart`,
    es: ({ node, before, now }) =>
      `el log de ${node} se redujo de ${before} a ${now} entradas tras un reinicio`,
  }),
  'logs-differ': entry<Texts<'node' | 'entry'>>({
    en: ({ node, entry }) =>
      `${node} and another node both have ${entry}, but their logs differ at or before that entry`,
    es: ({ node, entry }) =>
      `${node} y otro nodo tienen ${entry}, pero sus logs difieren en esa entrada o antes`,
  }),
  'entries-disagree': entry<Texts<'node' | 'entry' | 'committed' | 'otherNode' | 'otherEntry'>>({
    en: ({ node, entry, committed, otherNode, otherEntry }) =>
      `${node} considers ${entry} ${committed}, but ${otherNode} considers ${otherEntry} ${committed}`,
    es: ({ node, entry, committed, otherNode, otherEntry }) =>
      `${node} considera ${committed} la entrada ${entry}, pero ${otherNode} considera ${committed} la entrada ${otherEntry}`,
  }),
  'snapshot-disagrees': entry<
    Texts<'node' | 'baseIndex' | 'period' | 'baseTerm' | 'otherNode' | 'entry' | 'committed'>
  >({
    en: ({ node, baseIndex, period, baseTerm, otherNode, entry, committed }) =>
      `${node} has a snapshot that ends at index ${baseIndex} in ${period} ${baseTerm}, but ${otherNode} considers ${entry} ${committed}`,
    es: ({ node, baseIndex, period, baseTerm, otherNode, entry, committed }) =>
      `${node} tiene una instantánea que termina en el índice ${baseIndex} en ${period} ${baseTerm}, pero ${otherNode} considera ${committed} la entrada ${entry}`,
  }),
  'leader-incomplete': entry<Texts<'node' | 'period' | 'ledIn' | 'index' | 'term' | 'committed' | 'since'>>({
    en: ({ node, period, ledIn, index, term, committed, since }) =>
      `${node} is the leader in ${period} ${ledIn} but lacks entry ${index} (from ${period} ${term}), which was already ${committed} in ${period} ${since}`,
    es: ({ node, period, ledIn, index, term, committed, since }) =>
      `${node} es el líder en ${period} ${ledIn}, pero le falta la entrada ${index} (creada en ${period} ${term}), que ya constaba como ${committed} en ${period} ${since}`,
  }),
};
