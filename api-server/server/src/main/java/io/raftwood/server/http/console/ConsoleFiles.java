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

  private static final Pattern JSDOC = Pattern.compile("(?ms)^ */\\*\\*.*?\\*/");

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
          "command.js",
          "databases.js",
          "dom.js",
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
          "screen.js",
          "sizes.js",
          "slow.js",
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
    Bytes content = name.endsWith(".js") ? withoutJsDoc(read(name)) : read(name);
    Reply reply = Reply.body(Outcome.OK, content, type(name));
    return new Route(
        "/" + path, "console", OutcomeGroup.CONSOLE, false, "GET", call -> call.respond(reply));
  }

  /** Browsers need no type annotations. The lines keep their numbers, for error messages. */
  private static Bytes withoutJsDoc(Bytes script) {
    return Bytes.utf8(
        JSDOC.matcher(script.toUtf8()).replaceAll(comment -> comment.group().replaceAll(".+", "")));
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
