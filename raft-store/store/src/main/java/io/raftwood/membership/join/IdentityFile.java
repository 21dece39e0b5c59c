package io.raftwood.membership.join;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationCodec;
import io.raftwood.level.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The text of the identity file: one {@code name=value} a line in fixed order, the last line a
 * CRC-32C of all before it ({@code docs/internals/formats}).
 */
final class IdentityFile {
  private static final String HEADER = "raftwood-identity 1";
  private static final String CHECKSUM = "checksum";
  private static final String NO_FORMATION = "none";
  private static final int LINES = 8;

  /**
   * Stands behind the number of starts once the node has noted a higher feature level. A build that
   * knows no levels refuses the file for it, and shows just this text.
   */
  private static final String LEVEL =
      " (feature level %d: install a newer build, and keep this directory)";

  private static final Pattern STARTS =
      Pattern.compile("(\\d+)(?: \\(feature level (\\d{1,5}): [^)]*\\))?");

  private IdentityFile() {}

  /**
   * What the file says.
   *
   * @param level the highest feature level that the node has noted
   */
  record Content(NodeIdentity identity, int level) {}

  static String encode(Content content) {
    NodeIdentity identity = content.identity();
    String level = content.level() == FeatureLevel.FIRST ? "" : LEVEL.formatted(content.level());
    String body =
        HEADER
            + ("\nname=" + identity.name())
            + ("\nincarnation=" + identity.incarnation())
            + ("\nstarts=" + identity.starts() + level)
            + ("\nphase=" + identity.phase().token())
            + ("\nindex=" + identity.index())
            + ("\nformation=" + identity.formation().map(IdentityFile::hex).orElse(NO_FORMATION))
            + "\n";
    return body + CHECKSUM + "=" + checksum(body) + "\n";
  }

  /** Parses what {@link #encode} wrote; anything else is refused with the reason. */
  static Content decode(String text) {
    List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
    if (lines.size() != LINES + 1 || !lines.get(LINES).isEmpty()) {
      throw new MalformedBytesException("it has not exactly " + LINES + " lines");
    }
    if (!lines.get(0).equals(HEADER)) {
      throw new MalformedBytesException("its first line is not '" + HEADER + "'");
    }
    int end = text.lastIndexOf(CHECKSUM + "=");
    if (end < 0 || !value(lines, 7, CHECKSUM).equals(checksum(text.substring(0, end)))) {
      throw new MalformedBytesException("its checksum does not match");
    }
    return ClusterFields.checked(() -> fields(lines));
  }

  private static Content fields(List<String> lines) {
    String name = value(lines, 1, "name");
    String incarnation = value(lines, 2, "incarnation");
    ClusterFields.checkName(name);
    ClusterFields.checkIncarnation(incarnation);
    Matcher starts = STARTS.matcher(value(lines, 3, "starts"));
    if (!starts.matches()) {
      throw new MalformedBytesException(
          "the number of starts is '" + value(lines, 3, "starts") + "'");
    }
    NodeIdentity identity =
        new NodeIdentity(
            name,
            incarnation,
            Long.parseLong(starts.group(1)),
            FormationPhase.valueOf(value(lines, 4, "phase").toUpperCase(Locale.ROOT)),
            Integer.parseInt(value(lines, 5, "index")),
            formation(value(lines, 6, "formation")));
    boolean first = starts.group(2) == null;
    return new Content(identity, first ? FeatureLevel.FIRST : Integer.parseInt(starts.group(2)));
  }

  private static String value(List<String> lines, int number, String name) {
    String line = lines.get(number);
    if (!line.startsWith(name + "=")) {
      throw new MalformedBytesException("line " + (number + 1) + " is not '" + name + "=...'");
    }
    return line.substring(name.length() + 1);
  }

  private static Optional<Formation> formation(String value) {
    if (value.equals(NO_FORMATION)) {
      return Optional.empty();
    }
    return Optional.of(FormationCodec.FORMATION.decode(Bytes.fromHex(value)));
  }

  private static String hex(Formation formation) {
    return FormationCodec.FORMATION.encode(formation).toHex();
  }

  private static String checksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%08x", crc.getValue());
  }
}
