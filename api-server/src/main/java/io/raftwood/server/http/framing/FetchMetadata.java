package io.raftwood.server.http.framing;

/**
 * What a browser says of a request by itself: a page's scripts can neither leave it out nor choose
 * it. To plain HTTP beyond {@code localhost} and loopback addresses browsers send no {@code
 * Sec-Fetch-Site}, and without it no {@code Origin} with most reads: then both are empty here.
 *
 * @param host the value of {@code Host}
 * @param site the value of {@code Sec-Fetch-Site}, or empty
 * @param origin the value of {@code Origin}, or empty
 */
public record FetchMetadata(String host, String site, String origin) {}
