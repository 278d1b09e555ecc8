/** Drops root privileges for servers that refuse to run as root, such as PostgreSQL. */
import { spawnSync } from 'node:child_process';

const nobody = 65_534;
const viaUserNamespace = ['unshare', '--user', `--map-user=${nobody}`, `--map-group=${nobody}`];
/** For containers, which usually forbid user namespaces. The capability keeps the run folder accessible. */
const viaSetpriv = [
  ...['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups'],
  ...['--inh-caps=+dac_override', '--ambient-caps=+dac_override'],
];

let prefix: readonly string[] | undefined;

/** A command prefix that turns root into an unprivileged user with access to the caller's files. Empty for other users. */
export function dropRoot(): readonly string[] {
  if (process.getuid?.() !== 0) return [];
  return (prefix ??=
    spawnSync('unshare', [...viaUserNamespace.slice(1), 'true']).status === 0
      ? viaUserNamespace
      : viaSetpriv);
}
