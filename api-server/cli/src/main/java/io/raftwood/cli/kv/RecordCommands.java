package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.StandardStreams;
import java.util.Optional;

/** The base class of {@code raftwood kv} and its command groups. */
abstract class RecordCommands extends CommandGroup {
  static final String KEY = "KEY";
  static final String TABLE = "TABLE";
  static final String FIELD = "FIELD";
  static final String MEMBER = "MEMBER";
  static final String VALUE = "VALUE";
  static final String NOT_PERSISTED =
      "Exit codes: 7 if it does not exist, 1 if it has no time to live.";

  private static final int VALUE_BYTES_MAX = 32 << 20;

  final StandardStreams streams;
  private final ApiRefusals refusals;

  RecordCommands(StandardStreams streams, ApiRefusals refusals) {
    this.streams = streams;
    this.refusals = refusals;
  }

  final KvSession session(DataFlags options) {
    return new KvSession(options, streams, spec.commandLine().getErr(), refusals);
  }

  final Bytes read(DataFlags options, ValueOptions source, Optional<String> argument) {
    return source.value(argument, options, streams.in(), VALUE_BYTES_MAX);
  }

  final Bytes readNonEmpty(DataFlags options, ValueOptions source, Optional<String> argument) {
    Bytes bytes = read(options, source, argument);
    if (bytes.isEmpty()) {
      throw CommandFailedException.usage(
          "give at least one byte: only 'kv put' takes an empty value");
    }
    return bytes;
  }
}
