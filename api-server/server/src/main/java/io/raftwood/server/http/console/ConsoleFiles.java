package io.raftwood.server.http.console;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * {@code console}, the files of its page, and {@code openapi.json}. They hold no data: the page
 * asks the API for that, with its user's password. Runs on I/O threads.
 */
public final class ConsoleFiles {
  private static final String PAGE = "index.html";
  private static final String DESCRIPTION = "openapi.json";

  /**
   * A script's comments, its needless spaces, and as {@code kept} its literals. Where a template or
   * a regular expression may begin, the rest of the line counts as one; none may span two lines.
   */
  private static final Pattern NEEDLESS =
      Pattern.compile(
          """
          (?mx) /\\*\\*(?s:.*?)\\*/\\ ? | //.*
          | (?<kept> '(?:[^'\\\\\\n]++|\\\\.)*+' | [`"/].* )
          | ^\\ + | \\ +(?=[,(){}=:;?&|<>+]) | (?<=[,(){}=:;?&|<>+])\\ +
          """);

  /** The files that the page loads. */
  private static final List<String> PARTS =
      List.of(
          "console.css",
          "icon.svg",
          "main.js",
          "api.js",
          "bytes.js",
          "changes.js",
          "chart.js",
          "collection.js",
          "command.js",
          "databases.js",
          "dom.js",
          "editor.js",
          "element.js",
          "errors.js",
          "form.js",
          "groups.js",
          "growth.js",
          "hierarchy.js",
          "history.js",
          "keys.js",
          "nodes.js",
          "object.js",
          "overview.js",
          "page.js",
          "people.js",
          "record.js",
          "redis.js",
          "revision.js",
          "screen.js",
          "shell.js",
          "sizes.js",
          "slow.js",
          "structure.js",
          "tables.js",
          "time.js",
          "top.js",
          "trees.js",
          "types.js");

  public List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    routes.add(file("console", PAGE));
    routes.add(file("console/", PAGE));
    routes.add(file(DESCRIPTION, DESCRIPTION));
    PARTS.forEach(name -> routes.add(file("console/" + name, name)));
    return routes;
  }

  private static Route file(String path, String name) {
    Reply reply = Reply.body(Outcome.OK, minified(name), type(name));
    return new Route(
        "/" + path, "console", OutcomeGroup.CONSOLE, false, "GET", call -> call.respond(reply));
  }

  private static Bytes minified(String name) {
    String text = read(name).toUtf8();
    if (name.endsWith(".js")) {
      text = NEEDLESS.matcher(text).replaceAll("${kept}").replaceAll("\n+", "\n");
    } else if (name.endsWith(".css")) {
      text = text.replaceAll("(?<=[{:;,\n])\\s+| (?=[{}])", "");
    }
    return Bytes.utf8(text);
  }

  private static Bytes read(String name) {
    try (InputStream in = ConsoleFiles.class.getResourceAsStream(name)) {
      return Bytes.wrap(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(name + " cannot be read", e);
    }
  }

  private static String type(String name) {
    switch (name.substring(name.lastIndexOf('.'))) {
      case ".html":
        return "text/html; charset=utf-8";
      case ".css":
        return "text/css; charset=utf-8";
      case ".js":
        return "text/javascript; charset=utf-8";
      case ".svg":
        return "image/svg+xml";
      default:
        return "application/json";
    }
  }
}
