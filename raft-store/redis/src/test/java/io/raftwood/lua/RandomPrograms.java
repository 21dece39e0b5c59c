package io.raftwood.lua;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/** Seeded programs from the rules in {@code grammar.txt}. */
final class RandomPrograms {
  static final List<String> TOPICS =
      List.of("expressions", "statements", "tables", "strings", "patterns", "libraries");

  private static final Map<String, List<String>> RULES = rules();
  private static final int MAX_DEPTH = 6;
  private static final List<String> INSERTIONS =
      List.of("end ( ) [ ] { } = , ... ' \" [[ --[[ [= \n \\ . : 1 ~ break return \1 ;".split(" "));

  private final SplittableRandom random;

  RandomPrograms(long seed) {
    random = new SplittableRandom(seed);
  }

  String next(String topic) {
    StringBuilder program = new StringBuilder();
    expand(topic, 0, program);
    return program.toString().replace('¶', '\n').replace("∅", "");
  }

  /** A program with a piece cut out or put in, which is seldom valid. */
  String damaged() {
    String program = next(pick(TOPICS));
    int start = random.nextInt(program.length());
    int end = Math.min(program.length(), start + random.nextInt(4));
    String insertion = random.nextBoolean() ? pick(INSERTIONS) : "";
    return program.substring(0, start) + insertion + program.substring(end);
  }

  private void expand(String rule, int depth, StringBuilder program) {
    if (rule.endsWith("*")) {
      for (int i = random.nextInt(6); i > 0; i--) {
        expand(rule.substring(0, rule.length() - 1), depth, program);
      }
      return;
    }
    List<String> alternatives = Objects.requireNonNull(RULES.get(rule), rule);
    String text = depth > MAX_DEPTH ? alternatives.get(0) : pick(alternatives);
    int done = 0;
    for (int open = text.indexOf('«'); open >= 0; open = text.indexOf('«', done)) {
      program.append(text, done, open);
      done = text.indexOf('»', open) + 1;
      expand(text.substring(open + 1, done - 1), depth + 1, program);
    }
    program.append(text, done, text.length());
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Map<String, List<String>> rules() {
    Map<String, List<String>> rules = new HashMap<>();
    List<String> alternatives = new ArrayList<>();
    for (String line : Programs.resource("grammar.txt").lines().toList()) {
      if (line.startsWith(" ")) {
        alternatives.addAll(List.of(line.strip().split(" ¦ ")));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        alternatives = new ArrayList<>();
        rules.put(line, alternatives);
      }
    }
    return rules;
  }
}
