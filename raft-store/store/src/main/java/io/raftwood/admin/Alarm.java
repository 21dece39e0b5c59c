package io.raftwood.admin;

/**
 * A condition that needs an operator's attention but does not keep the node from serving.
 *
 * @param name short, stable, e.g. {@code divergence:data-0}
 * @param detail what was found
 */
public record Alarm(String name, String detail) {}
