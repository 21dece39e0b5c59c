/**
 * HTTP framing checks in front of Undertow, so that a request is either exactly what the client
 * sent or is rejected. {@link io.raftwood.server.http.framing.RequestConduit} lists the behaviour
 * of Undertow 2.4.4 that makes them necessary.
 */
package io.raftwood.server.http.framing;
