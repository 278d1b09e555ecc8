// The node's settings, which all come from its environment. The table beside this folder describes the habits.
const { ID, PORT, PEERS, DATA, PROTOCOL, LEADER, READS, DISK, HABITS = '' } = process.env;

export const id = Number(ID);
export const port = Number(PORT);
export const dataFolder = DATA;

/** The URL of each other node, by its id. */
export const peerUrls = new Map();
for (const peer of PEERS.split(',').filter(Boolean)) {
  const [peerId, url] = peer.split('=');
  peerUrls.set(Number(peerId), url);
}

/** `log`, `quorum` or `gossip`. */
export const protocol = PROTOCOL;
/** Only the first node may lead. */
export const isLeaderFixed = LEADER === 'fixed';
/** Each node serves reads from its own copy of the log. */
export const areReadsLocal = READS === 'local';
/** `none`, `written` or `synced`. */
export const disk = DISK;

const habits = new Set(HABITS.split(','));

export function has(habit) {
  return habits.has(habit);
}

const nodes = peerUrls.size + 1;
export const majority = Math.floor(nodes / 2) + 1;
/** How many nodes must store a write before it is acknowledged. */
export const writeQuorum = has('all-nodes') ? nodes : majority;
