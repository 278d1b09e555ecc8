/** seedrandom's Alea generator alone. The package's main module also loads six other generators and `node:crypto`. */
declare module 'seedrandom/lib/alea.js' {
  export default function alea(seed: string): () => number;
}
