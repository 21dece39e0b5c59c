package io.raftwood.server.http.framing;

/**
 * The headers that a browser adds to a request: a page's scripts can neither omit nor set them. To
 * plain HTTP beyond {@code localhost} and loopback addresses browsers send no {@code
 * Sec-Fetch-Site}, and without it no {@code Origin} with most reads: then both are empty here.
 *
 * @param host the value of {@code Host}
 * @param site the value of {@code Sec-Fetch-Site}, or empty
 * @param origin the value of {@code Origin}, or empty
 */
public record FetchMetadata(String host, String site, String origin) {}
