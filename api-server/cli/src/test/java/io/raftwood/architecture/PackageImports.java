package io.raftwood.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks each package against its line in {@code imports.txt}. */
final class PackageImports extends ArchCondition<JavaClass> {
  private static final String ROOT = "io.raftwood.";

  private static final Map<String, List<String>> ALLOWED = read();

  PackageImports() {
    super("import only what imports.txt lists for their package");
  }

  private static Map<String, List<String>> read() {
    try (InputStream table = PackageImports.class.getResourceAsStream("imports.txt")) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .replace("\n ", "")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> List.of(line.split(":? +|:$", 0)))
          .collect(Collectors.toMap(row -> row.get(0), row -> row.subList(1, row.size())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    String own = shortName(type.getPackageName());
    List<String> allowed = ALLOWED.get(own);
    if (allowed == null) {
      String message = type.getName() + " is in a package that imports.txt does not list";
      events.add(SimpleConditionEvent.violated(type, message));
      return;
    }
    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
      JavaClass target = dependency.getTargetClass().getBaseComponentType();
      if (!isAllowed(type.getPackageName(), target, allowed)) {
        events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
      }
    }
  }

  private static boolean isAllowed(String own, JavaClass target, List<String> allowed) {
    String name = target.getPackageName();
    if (name.equals(own) || name.isEmpty() || name.startsWith("java.")) {
      return true;
    }
    if (name.startsWith(ROOT)) {
      return allowed.contains(shortName(name));
    }
    return allowed.stream()
        .anyMatch(prefix -> prefix.endsWith(".") && (name + ".").startsWith(prefix));
  }

  private static String shortName(String packageName) {
    return packageName.startsWith(ROOT) ? packageName.substring(ROOT.length()) : packageName;
  }
}
