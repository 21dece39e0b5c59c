package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import java.util.function.LongConsumer;

/**
 * The white space of {@code JSON.GET}.
 *
 * @param indent comes once for each level, after a {@code newline}
 * @param space follows a colon
 */
public record JsonFormat(Bytes indent, Bytes newline, Bytes space) {
  private static final int STEPS_PER_BYTE = 2;

  /** The text of {@code root} with this white space; see {@link JsonOutput} for {@code limit}. */
  public Bytes format(JsonValue root, LongConsumer limit) {
    if (indent.isEmpty() && newline.isEmpty() && space.isEmpty()) {
      return root.text();
    }
    byte[] text = root.text;
    root.steps.accept((long) STEPS_PER_BYTE * text.length);
    JsonOutput out = new JsonOutput(limit);
    int depth = 0;
    for (int at = 0; at < text.length; ) {
      int end = text[at] == '"' ? root.afterString(at) : at + 1;
      switch (text[at]) {
        case '[', '{' -> {
          // In ASCII, each closing bracket is two places behind its opening one.
          end += text[end] == text[at] + 2 ? 1 : 0;
          out.add(text, at, end);
          if (end == at + 1) {
            breakLine(out, ++depth, root.steps);
          }
        }
        case ']', '}' -> breakLine(out, --depth, root.steps).add(text, at, end);
        case ',' -> breakLine(out.add(','), depth, root.steps);
        case ':' -> {
          root.steps.accept(space.length() / Long.BYTES);
          out.add(':').add(space);
        }
        default -> out.add(text, at, end);
      }
      at = end;
    }
    return out.toBytes();
  }

  private JsonOutput breakLine(JsonOutput out, int depth, LongConsumer steps) {
    long bytes = newline.length() + (long) depth * indent.length();
    steps.accept((long) STEPS_PER_BYTE * depth + bytes / Long.BYTES);
    out.add(newline);
    for (int level = 0; level < depth; level++) {
      out.add(indent);
    }
    return out;
  }
}
