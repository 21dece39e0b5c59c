package io.raftwood.raft.jraft.patch;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;

/** The check that the class path has the exact library versions that this package patches. */
public final class PatchedLibraries {
  private static final String JRAFT_VERSION = "1.4.1";
  private static final String BOLT_VERSION = "1.6.12";

  private PatchedLibraries() {}

  /** What is wrong with versions or private members; empty if nothing is. */
  public static List<String> problems() {
    List<String> problems = versionProblems(PatchedLibraries.class.getClassLoader());
    // With another version the patches themselves may not load.
    return problems.isEmpty() ? memberProblems(reflecting()) : problems;
  }

  /** The patches that use reflection. Each looks up its members when first used, maybe late. */
  static List<Class<?>> reflecting() {
    return List.of(
        AppendLimits.class,
        ApplyBacklog.class,
        CommittedAtStart.class,
        ElectionTimer.class,
        FirstElection.class,
        PatchedLog.class,
        PromotedLearner.class,
        InlineReadIndex.class,
        ReadConfirmation.class,
        SnapshotPieces.class,
        UnappliedEntries.class);
  }

  static List<String> versionProblems(ClassLoader loader) {
    List<String> problems = new ArrayList<>();
    checkVersion(loader, "jraft-core", JRAFT_VERSION, problems);
    checkVersion(loader, "bolt", BOLT_VERSION, problems);
    return problems;
  }

  /** Checks all jars, so that a second one left by an upgrade is noticed too. */
  private static void checkVersion(
      ClassLoader loader, String artifact, String wanted, List<String> problems) {
    String name = "META-INF/maven/com.alipay.sofa/" + artifact + "/pom.properties";
    List<String> found = new ArrayList<>();
    try {
      for (URL resource : Collections.list(loader.getResources(name))) {
        Properties properties = new Properties();
        try (InputStream in = resource.openStream()) {
          properties.load(in);
        }
        found.add(properties.getProperty("version", "no version"));
      }
    } catch (IOException e) {
      found.add("an unreadable one (" + e.getMessage() + ")");
    }
    if (found.isEmpty() || !found.stream().allMatch(wanted::equals)) {
      String has = found.isEmpty() ? "none" : String.join(" and ", found);
      problems.add("this build needs " + artifact + " " + wanted + ", the class path has " + has);
    }
  }

  static List<String> memberProblems(List<Class<?>> patches) {
    List<String> problems = new ArrayList<>();
    for (Class<?> patch : patches) {
      try {
        Class.forName(patch.getName(), true, patch.getClassLoader());
      } catch (ClassNotFoundException | LinkageError e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        problems.add("the patch " + patch.getSimpleName() + " does not fit: " + cause.getMessage());
      }
    }
    return problems;
  }
}
