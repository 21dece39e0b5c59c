/**
 * Writing of JSON, for reports and histories. Their format has three decimals, and a Unicode escape
 * for every character outside printable ASCII; fastjson2 writes both differently.
 *
 * <p>Belongs here: escaping and punctuation. Does not belong here: reading, any domain word.
 */
package io.raftwood.bench.json;
