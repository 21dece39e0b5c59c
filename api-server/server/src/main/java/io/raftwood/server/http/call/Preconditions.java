package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderValues;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The headers {@code If-Match} and {@code If-None-Match} of RFC 9110. A record's entity tag is its
 * revision.
 *
 * @param retrieves whether the method is {@code GET} or {@code HEAD}
 */
public record Preconditions(Optional<Tags> match, Optional<Tags> noneMatch, boolean retrieves) {
  /** Those of a request without these headers. */
  public static final Preconditions NONE =
      new Preconditions(Optional.empty(), Optional.empty(), false);

  /** Each tag of a write is a condition of its transaction. */
  private static final int TAGS_MAX = 64;

  private static final Pattern TAG =
      Pattern.compile("\\G[ \\t,]*+(W/)?\"([^\\x00-\\x20\"\\x7f]*+)\"[ \\t]*+(?:,[ \\t,]*+|\\z)");
  private static final Pattern REVISION = Pattern.compile("[1-9][0-9]{0,17}");

  /**
   * The value of one header.
   *
   * @param any whether it is {@code *}
   * @param revisions those of its tags that a record can match
   */
  public record Tags(boolean any, List<Long> revisions) {
    /** Whether a record that exists at {@code revision} matches. */
    public boolean include(long revision) {
      return any || revisions.contains(revision);
    }
  }

  /**
   * Reads the headers of a request.
   *
   * @throws RequestRefusedException when one is malformed
   */
  public static Preconditions of(HttpServerExchange exchange) {
    if (firstHeader(exchange).isEmpty()) {
      return NONE;
    }
    HttpString method = exchange.getRequestMethod();
    return new Preconditions(
        tags(exchange, Headers.IF_MATCH),
        tags(exchange, Headers.IF_NONE_MATCH),
        method.equals(Methods.GET) || method.equals(Methods.HEAD));
  }

  /** The name of one of these headers, if the request has any. */
  public static Optional<String> firstHeader(HttpServerExchange exchange) {
    if (exchange.getRequestHeaders().contains(Headers.IF_MATCH)) {
      return Optional.of(Headers.IF_MATCH_STRING);
    }
    return exchange.getRequestHeaders().contains(Headers.IF_NONE_MATCH)
        ? Optional.of(Headers.IF_NONE_MATCH_STRING)
        : Optional.empty();
  }

  private static Optional<Tags> tags(HttpServerExchange exchange, HttpString name) {
    HeaderValues lines = exchange.getRequestHeaders().get(name);
    return Optional.ofNullable(lines).map(all -> parse(name, String.join(",", all).trim()));
  }

  private static Tags parse(HttpString name, String text) {
    if (text.equals("*")) {
      return new Tags(true, List.of());
    }
    List<Long> revisions = new ArrayList<>();
    Matcher tag = TAG.matcher(text);
    int count = 0;
    do {
      if (!tag.find()) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name.toString());
      }
      if (++count > TAGS_MAX) {
        throw new RequestRefusedException(Outcome.TOO_LONG, name.toString());
      }
      // If-Match compares strongly, so a weak tag never matches there.
      boolean comparable = tag.group(1) == null || name.equals(Headers.IF_NONE_MATCH);
      if (comparable && REVISION.matcher(tag.group(2)).matches()) {
        revisions.add(Long.valueOf(tag.group(2)));
      }
    } while (tag.end() < text.length());
    return new Tags(false, List.copyOf(revisions));
  }

  public boolean arePresent() {
    return match.isPresent() || noneMatch.isPresent();
  }

  /** Whether {@code If-None-Match} rules out a record that exists at {@code revision}. */
  public boolean exclude(long revision) {
    return noneMatch.isPresent() && noneMatch.get().include(revision);
  }

  /** The response to a read that has {@code found} this. A failure stays what it is. */
  public Reply ofRead(Reply found) {
    if (found.outcome() != Outcome.OK) {
      return found;
    }
    if (match.isPresent() && !match.get().include(found.revision())) {
      return found.as(Outcome.PRECONDITION_FAILED);
    }
    if (exclude(found.revision())) {
      return found.as(retrieves ? Outcome.NOT_MODIFIED : Outcome.PRECONDITION_FAILED);
    }
    return found;
  }

  /** A text that is the same for the same headers, in every release. */
  String canonical() {
    return match.map(Preconditions::text).orElse("")
        + ";"
        + noneMatch.map(Preconditions::text).orElse("");
  }

  private static String text(Tags tags) {
    return tags.any() ? "*" : tags.revisions().toString();
  }
}
