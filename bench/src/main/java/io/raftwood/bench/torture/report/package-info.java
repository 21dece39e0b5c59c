/**
 * The reports of a run: text, and an HTML page with a timeline.
 *
 * <p>Belongs here: formatting. Does not belong here: checks (see {@code check}).
 */
package io.raftwood.bench.torture.report;
