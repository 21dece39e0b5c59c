package io.raftwood.cli.node;

import io.raftwood.cli.command.StandardStreams;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The external dependencies of commands.
 *
 * @param runner runs a node
 * @param launch how a node's process is started; asked for only when one is
 * @param environment the process environment, or what stands for it
 * @param streams where {@code kv} and {@code tree} read and write bytes; opened only when they do
 */
public record CliContext(
    NodeRunner runner,
    Supplier<NodeLaunch> launch,
    Map<String, String> environment,
    StandardStreams streams) {
  public CliContext {
    environment = Map.copyOf(environment);
  }
}
