/**
 * SVG charts and self-contained HTML pages.
 *
 * <p>Belongs here: drawing. Does not belong here: what the data means.
 */
package io.raftwood.bench.plot;
