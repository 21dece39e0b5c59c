package io.raftwood.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest usable credentials and authorities of three files, which are looked at once a second
 * at most.
 */
final class CurrentCredentials {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentCredentials.class);
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TlsFiles files;
  private final boolean mutual;
  private final LongSupplier nanoTime;
  private long looked;
  private int readings;
  private List<String> stamps;
  private List<String> damaged = List.of();
  private boolean damageSaid;
  private Authorities authorities;
  private volatile Credentials current;
  private volatile Credentials previous;

  /**
   * Reads {@code files}.
   *
   * @param mutual whether the own certificate must be of the trusted authorities, as between nodes
   * @throws BadCertificateException when they cannot be used
   */
  CurrentCredentials(TlsFiles files, boolean mutual, LongSupplier nanoTime) {
    this.files = files;
    this.mutual = mutual;
    this.nanoTime = nanoTime;
    this.looked = nanoTime.getAsLong();
    this.stamps = stamps();
    this.authorities = Authorities.read(files.ca());
    this.current = read();
    this.previous = current;
    invalidity(current).ifPresent(why -> LOG.warn("Other nodes will reject this node: {}", why));
  }

  /** The newest credentials; checks the files if the last check was a second or more ago. */
  synchronized Credentials newest() {
    long now = nanoTime.getAsLong();
    if (now - looked >= LOOK_NANOS) {
      looked = now;
      look();
    }
    return current;
  }

  /** As new as {@link #newest}. */
  synchronized Authorities authorities() {
    newest();
    return authorities;
  }

  /** The earliest expiry in this process's chain, up to its root. */
  synchronized Instant end() {
    return path(newest()).end();
  }

  /**
   * The credentials that a handshake began with: it asks for an alias, then for the key and the
   * certificate, and the files may change in between.
   */
  Credentials called(String alias) {
    Credentials newest = current;
    return newest.alias().equals(alias) ? newest : previous;
  }

  private void look() {
    List<String> found = stamps();
    if (found.equals(stamps)) {
      return;
    }
    try {
      // Whatever is wrong with the own certificate: an authority that was removed stays removed.
      trust(Authorities.read(files.ca()));
      Credentials read = read();
      Optional<String> invalidity = invalidity(read);
      if (invalidity.isPresent() && invalidity(current).isEmpty()) {
        throw new BadCertificateException(invalidity.get());
      }
      previous = current;
      current = read;
      stamps = found;
      damaged = List.of();
      invalidity.ifPresentOrElse(
          why -> LOG.warn("Other nodes will reject this node: {}", why),
          () ->
              LOG.info(
                  "New certificate from {}, valid until {}",
                  files.certificate(),
                  path(read).end()));
    } catch (BadCertificateException e) {
      sayDamage(found, e);
    }
  }

  /** Files replaced one by one mismatch for a moment, so only a lasting error is logged. */
  private void sayDamage(List<String> found, BadCertificateException why) {
    if (!found.equals(damaged)) {
      damaged = found;
      damageSaid = false;
    } else if (!damageSaid) {
      damageSaid = true;
      LOG.warn(
          "The new certificate files cannot be used, so the old ones stay in use until {}: {}",
          path(current).end(),
          why.getMessage());
    }
  }

  private void trust(Authorities read) {
    if (!read.sameAs(authorities)) {
      authorities = read;
      LOG.info("New CA certificates from {}: {}", files.ca(), read.certificates().size());
    }
  }

  private Credentials read() {
    Credentials read =
        Credentials.read(
            files.certificate(),
            files.key(),
            authorities.certificates(),
            String.valueOf(readings++));
    if (mutual && authorities.path(read.chain(), Instant.now()).isEmpty()) {
      throw new BadCertificateException(
          files.certificate()
              + ": was not issued by the CA in "
              + files.ca()
              + ", or lacks an intermediate certificate");
    }
    return read;
  }

  private Chain path(Credentials own) {
    return authorities.path(own.chain(), Instant.now()).orElse(own.chain());
  }

  private Optional<String> invalidity(Credentials own) {
    return path(own)
        .invalidity(Instant.now())
        .map(why -> files.certificate() + ": " + why.getMessage());
  }

  private List<String> stamps() {
    return Stream.of(files.ca(), files.certificate(), files.key())
        .map(CurrentCredentials::stamp)
        .toList();
  }

  private static String stamp(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return now.lastModifiedTime() + " " + now.size() + " " + now.fileKey();
    } catch (IOException e) {
      return "unreadable";
    }
  }
}
