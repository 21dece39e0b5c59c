/**
 * TLS certificates: their identities, issuing them, and a node's TLS context.
 *
 * <p>Belongs here: PEM files, names in certificates, the cluster's authority, reloading. Does not
 * belong here: ports, connections, any other package of Raftwood. Identities may be used by any
 * thread; a handshake may read three small files.
 */
package io.raftwood.tls;
