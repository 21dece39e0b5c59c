package io.raftwood.server.http.console;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * {@code console}, the files of its page, and {@code openapi.json}. They hold no data: the page
 * asks the API for that, with its user's password. Runs on I/O threads.
 */
public final class ConsoleFiles {
  private static final String PAGE = "index.html";
  private static final String DESCRIPTION = "openapi.json";

  /** Browsers give it no weight, and one of 0 would refuse it. */
  private static final Pattern GZIP = Pattern.compile("\\bgzip *(,|$)");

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
    Reply plain = Reply.body(Outcome.OK, read(name), type(name));
    Reply gzipped = Reply.gzipped(gzip(plain.body()), type(name));
    Consumer<ApiExchange> handler =
        call ->
            call.respond(
                GZIP.matcher(call.header("Accept-Encoding").orElse("")).find() ? gzipped : plain);
    return new Route("/" + path, "console", OutcomeGroup.CONSOLE, false, "GET", handler);
  }

  private static Bytes gzip(Bytes content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(content.unsafeArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Bytes.wrap(packed.toByteArray());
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
