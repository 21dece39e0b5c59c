package io.raftwood.cli.manual;

import picocli.CommandLine;
import picocli.CommandLine.Help;

/** All {@code --help} screens as one page of markdown, 80 columns wide whatever the terminal. */
final class HelpScreens {
  private static final int WIDTH = 80;

  private static final String HEAD =
      """
      # Commands and options

      `./raftwood man --screens` writes this page. Do not edit it by hand.

      What `--help` prints for each command. [Command line](../operations/cli.md) has
      examples, output formats and exit codes.

      """;

  private final StringBuilder page = new StringBuilder();

  HelpScreens(CommandLine root) {
    page.append(HEAD);
    for (CommandLine child : ManPage.children(root)) {
      String anchor = child.getCommandSpec().qualifiedName("-");
      page.append("* [").append(child.getCommandName()).append("](#").append(anchor).append(")\n");
    }
    add(root);
  }

  private void add(CommandLine command) {
    command.setUsageHelpAutoWidth(false);
    command.setUsageHelpWidth(WIDTH);
    page.append("\n## ").append(command.getCommandSpec().qualifiedName()).append("\n\n```\n");
    command
        .getUsageMessage(Help.Ansi.OFF)
        .lines()
        .forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
    for (CommandLine child : ManPage.children(command)) {
      add(child);
    }
  }

  String markdown() {
    return page.toString();
  }
}
