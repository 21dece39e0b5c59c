/**
 * Byte strings, the primitives of every binary format of the project, and the reader of every text.
 *
 * <p>Belongs here: immutable byte strings in unsigned lexicographic order, big-endian and varint
 * reading and writing, {@link io.raftwood.bytes.Layout}s that declare formats, lines of text in the
 * encodings that programs save. Does not belong here: any domain concept (key, record, entry). Pure
 * values and single-threaded cursors; the only I/O is to read a text's stream.
 */
package io.raftwood.bytes;
