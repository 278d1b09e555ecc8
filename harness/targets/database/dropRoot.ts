/** Some servers, such as PostgreSQL's, do not run as root. */

/** A command prefix that maps root to an unprivileged user who owns the caller's files. Empty for other users. */
export function dropRoot(): readonly string[] {
  const isRoot = process.getuid?.() === 0;
  return isRoot ? ['unshare', '--user', '--map-user=65534', '--map-group=65534'] : [];
}
