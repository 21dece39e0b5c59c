/**
 * The administration interface behind {@code /admin/*}, {@code /readyz} and {@code ./raftwood
 * admin}.
 *
 * <p>Belongs here: the interfaces and plain values. Does not belong here: their transport (HTTP,
 * JSON) or how the values are obtained (see {@code membership}).
 */
package io.raftwood.admin;
