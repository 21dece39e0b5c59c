/**
 * Strict reading of JSON from clients and files, and writing of objects whose format is fixed.
 *
 * <p>Belongs here: input that is stored afterwards and must not change on the way. Does not belong
 * here: responses of our own nodes, which fastjson2 reads; listings, batches and changes, which are
 * written straight into buffers of a known size because they can be large.
 */
package io.raftwood.json;
