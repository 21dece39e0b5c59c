/** HTTP access control: passwords, client certificates and the cross-site guard. */
package io.raftwood.server.http.access;
