/**
 * Strict reading of JSON from clients and files, and writing of objects whose format is fixed.
 *
 * <p>Belongs here: input that is stored afterwards and must not change on the way; the mapping of
 * records, by which our own nodes' responses are written and read. Does not belong here: listings,
 * batches and changes, which are written straight into buffers of a known size because they can be
 * large.
 */
package io.raftwood.json;
