/** How the HTTP endpoint listens and what it allows; checked when they are made. */
package io.raftwood.server.client.settings;
