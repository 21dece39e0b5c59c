package io.raftwood.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The order of layers. A part is a package with all below it that is not named itself. It may
 * import the parts of lower layers, and not those beside it.
 */
final class Layers extends ArchCondition<JavaClass> {
  private static final String ROOT = "io.raftwood.";

  private static final List<String> TOP_DOWN =
      List.of(
          "cli",
          "server bench",
          "server.http server.redis server.log membership",
          "server.client server.config server.response",
          "redis",
          "admin recovery watch",
          "cluster tree",
          "kv",
          "backup cache routing",
          "raft",
          "peer",
          "change document json slot storage tls top bench.history",
          "bytes client concurrent level lua memory bench.json");

  private record Part(String name, int depth) {}

  private static final Map<String, Part> PARTS =
      IntStream.range(0, TOP_DOWN.size())
          .boxed()
          .flatMap(at -> Stream.of(TOP_DOWN.get(at).split(" ")).map(name -> new Part(name, at)))
          .collect(Collectors.toMap(part -> ROOT + part.name(), part -> part));

  Layers() {
    super("import only their own part and lower layers");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    Optional<Part> own = partOf(type);
    if (own.isEmpty()) {
      events.add(SimpleConditionEvent.violated(type, type.getName() + " is in no layer"));
      return;
    }
    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
      partOf(dependency.getTargetClass().getBaseComponentType())
          .filter(target -> !target.equals(own.get()) && target.depth() <= own.get().depth())
          .ifPresent(target ->
              events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription())));
    }
  }

  static boolean assemblesANode(JavaClass type) {
    return partOf(type).filter(part -> part.name().equals("server")).isPresent();
  }

  private static Optional<Part> partOf(JavaClass type) {
    for (String name = type.getName(); name.startsWith(ROOT); ) {
      name = name.substring(0, name.lastIndexOf('.'));
      if (PARTS.containsKey(name)) {
        return Optional.of(PARTS.get(name));
      }
    }
    return Optional.empty();
  }
}
