/** Authentication for all client protocols: passwords, client certificates, login throttling. */
package io.raftwood.server.client.access;
