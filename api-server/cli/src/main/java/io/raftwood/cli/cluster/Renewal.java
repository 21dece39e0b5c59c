package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.IssuedCertificate;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.Validity;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Certificate renewal, which keeps the names and addresses. */
final class Renewal {
  private final ClusterFiles files;
  private final CertificateAuthority authority;
  private final Validity validity;
  private final NewFiles written = new NewFiles();
  private final List<String> lines = new ArrayList<>();

  /** The CA is in {@code files}, unless {@code elsewhere} names its directory. */
  Renewal(ClusterFiles files, Optional<Path> elsewhere, int days) {
    this.files = files;
    this.authority = Authority.load(files, elsewhere);
    this.validity = Authority.validity(authority, days);
  }

  /** Renews the named nodes' certificates. Writes nothing unless all can be issued. */
  List<String> nodes(List<String> names) {
    List<String> known = files.nodes();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            "there is no node '" + name + "'; there are: " + String.join(", ", known));
      }
    }
    List<Path> directories = names.stream().distinct().map(files::node).toList();
    directories.forEach(directory -> old(directory, ClusterFiles.NODE));
    directories.forEach(this::node);
    written.write();
    return lines;
  }

  /** Renews the client certificate. */
  List<String> client() {
    X509Certificate old = old(files.client(), ClusterFiles.CLIENT);
    String user =
        CertificateNames.user(old)
            .orElseThrow(() -> unnamed(files.client().resolve(ClusterFiles.CLIENT), "user"));
    renew(
        files.client(),
        ClusterFiles.CLIENT_KEY,
        ClusterFiles.CLIENT,
        authority.client(user, validity.after(old)));
    written.write();
    return lines;
  }

  private void node(Path directory) {
    X509Certificate old = old(directory, ClusterFiles.NODE);
    String name =
        CertificateNames.node(old)
            .orElseThrow(() -> unnamed(directory.resolve(ClusterFiles.NODE), "node"));
    IssuedCertificate issued =
        authority.node(name, CertificateNames.addresses(old), validity.after(old));
    renew(directory, ClusterFiles.NODE_KEY, ClusterFiles.NODE, issued);
  }

  /** Reads the current certificate, after checking that its owner trusts this CA. */
  private X509Certificate old(Path directory, String name) {
    Path trusted = directory.resolve(ClusterFiles.AUTHORITY);
    if (!PemFile.certificates(trusted).contains(authority.own().certificate())) {
      throw new BadCertificateException(
          trusted
              + ": was issued by another CA, so the cluster would reject certificates from"
              + " this one");
    }
    return PemFile.leafFirst(directory.resolve(name)).get(0);
  }

  private void renew(Path directory, String key, String name, IssuedCertificate issued) {
    written.keepOld(directory.resolve(key));
    written.keepOld(directory.resolve(name));
    written.add(directory.resolve(key), directory.resolve(name), issued);
    lines.add(
        directory.resolve(name)
            + ": "
            + CertificateTable.whose(issued.certificate())
            + ", until "
            + CertificateTable.day(issued.certificate().getNotAfter().toInstant()));
  }

  private static BadCertificateException unnamed(Path file, String what) {
    return new BadCertificateException(file + ": names no " + what);
  }
}
