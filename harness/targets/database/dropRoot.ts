/** Servers that refuse to run as root, though it is root that runs them. */

/** The words that start a command as a user without rights, to whom all files of the caller belong. */
export function dropRoot(): readonly string[] {
  const isRoot = process.getuid?.() === 0;
  return isRoot ? ['unshare', '--user', '--map-user=65534', '--map-group=65534'] : [];
}
