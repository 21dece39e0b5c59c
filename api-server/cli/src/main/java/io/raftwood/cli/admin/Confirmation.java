package io.raftwood.cli.admin;

import io.raftwood.cli.command.StandardStreams;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The confirmation prompt of commands that destroy data. */
final class Confirmation {
  private Confirmation() {}

  /** Whether the operator types {@code yes} to {@code action}. */
  static boolean isGiven(String action, StandardStreams streams, PrintWriter err) {
    err.print("Type yes to " + action + ": ");
    err.flush();
    try {
      return "yes"
          .equals(
              new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8))
                  .readLine());
    } catch (IOException e) {
      return false;
    }
  }
}
