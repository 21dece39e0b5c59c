package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaFunction;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import java.util.List;

/** The functions of {@code string} that search. */
final class PatternFunctions {
  private static final String SPECIAL_CHARACTERS = "^$*+?.([%-";
  private static final int ITERATOR_BYTES = 384;

  private PatternFunctions() {}

  static Object find(Arguments args) {
    return search(args, true);
  }

  static Object match(Arguments args) {
    return search(args, false);
  }

  private static Object search(Arguments args, boolean positions) {
    String subject = args.string(1);
    String pattern = args.string(2);
    long initial = StringLibrary.absolute(args.longInteger(3, 1), subject);
    int first = (int) Math.min(Math.max(initial - 1, 0), subject.length());
    if (positions && (Values.isTrue(args.get(4)) || isPlain(pattern, args.budget()))) {
      return findPlain(subject, pattern, first, args.budget());
    }
    PatternMatcher matcher = new PatternMatcher(subject, pattern, args.budget());
    boolean anchored = pattern.startsWith("^");
    for (int start = first; start <= (anchored ? first : subject.length()); start++) {
      int end = matcher.matchAt(start, anchored ? 1 : 0);
      if (end != PatternMatcher.NO_MATCH) {
        return positions ? found(start, end, matcher.captures()) : matcher.results(start, end);
      }
    }
    return null;
  }

  private static boolean isPlain(String pattern, Budget budget) {
    budget.step(pattern.length() / 4);
    for (int i = 0; i < pattern.length() && pattern.charAt(i) != 0; i++) {
      if (SPECIAL_CHARACTERS.indexOf(pattern.charAt(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  private static Object findPlain(String subject, String text, int first, Budget budget) {
    int start = first;
    while (!subject.startsWith(text, start)) {
      int next = subject.indexOf(text.charAt(0), start + 1);
      budget.step(1);
      budget.move(text.length());
      budget.scan((next < 0 ? subject.length() : next) - start);
      if (next < 0) {
        return null;
      }
      start = next;
    }
    budget.move(text.length());
    return found(start, start + text.length(), Values.NONE);
  }

  private static Object[] found(int start, int end, Object[] captures) {
    Object[] results = new Object[captures.length + 2];
    results[0] = start + 1.0;
    results[1] = (double) end;
    System.arraycopy(captures, 0, results, 2, captures.length);
    return results;
  }

  static Object gmatch(Arguments args) {
    String subject = args.string(1);
    String pattern = args.string(2);
    args.budget().allocate(ITERATOR_BYTES + (long) pattern.length());
    return new Matches(subject, pattern, args.budget());
  }

  /** The iterator of {@code gmatch}. */
  private static final class Matches implements HostFunction {
    private final PatternMatcher matcher;
    private final String subject;
    private final String pattern;
    private int next;

    Matches(String subject, String pattern, Budget budget) {
      this.matcher = new PatternMatcher(subject, pattern, budget);
      this.subject = subject;
      this.pattern = pattern;
    }

    @Override
    public List<Object> captured() {
      return List.of(subject, pattern);
    }

    @Override
    public Object call(Arguments args) {
      for (int start = next; start <= subject.length(); start++) {
        int end = matcher.matchAt(start, 0);
        if (end != PatternMatcher.NO_MATCH) {
          next = Math.max(end, start + 1);
          return matcher.results(start, end);
        }
      }
      return Values.NONE;
    }
  }

  static Object gsub(Arguments args) {
    String subject = args.string(1);
    String pattern = args.string(2);
    int limit = args.integer(4, subject.length() + 1);
    Object replacement = replacement(args);
    PatternMatcher matcher = new PatternMatcher(subject, pattern, args.budget());
    boolean anchored = pattern.startsWith("^");
    int lastStart = anchored ? 0 : subject.length();
    TextBuffer result = new TextBuffer(args.budget());
    int count = 0;
    int copied = 0;
    int start = 0;
    while (count < limit && start <= lastStart) {
      int end = matcher.matchAt(start, anchored ? 1 : 0);
      if (end != PatternMatcher.NO_MATCH) {
        count++;
        args.budget().step(1);
        result.append(subject, copied, start);
        new Match(matcher, subject, start, end).replace(args, replacement, result);
        copied = end;
      }
      start = Math.max(end, start + 1);
    }
    return new Object[] {
      result.append(subject, copied, subject.length()).toString(), (double) count
    };
  }

  private static Object replacement(Arguments args) {
    Object value = args.get(3);
    if (value instanceof LuaTable || value instanceof LuaFunction) {
      return value;
    }
    args.check(Values.isText(value), 3, "string/function/table expected");
    return args.string(3);
  }

  /** The latest match of a matcher. */
  private record Match(PatternMatcher matcher, String subject, int start, int end) {
    void replace(Arguments args, Object replacement, TextBuffer result) {
      if (replacement instanceof String template) {
        expand(template, result, args.budget());
        return;
      }
      Object value =
          replacement instanceof LuaTable
              ? args.interpreter().operators().index(replacement, matcher.capture(0, start, end))
              : args.interpreter().callForValue(replacement, matcher.results(start, end));
      if (!Values.isTrue(value)) {
        result.append(subject, start, end);
      } else if (Values.isText(value)) {
        result.append(Values.toText(value, args.budget()));
      } else {
        throw LuaError.inCaller("invalid replacement value (a " + Values.typeName(value) + ")");
      }
    }

    private void expand(String template, TextBuffer result, Budget budget) {
      int index = 0;
      while (index < template.length()) {
        char c = template.charAt(index++);
        if (c != '%') {
          result.append(c);
          continue;
        }
        budget.step(1);
        char escaped = index < template.length() ? template.charAt(index++) : 0;
        if (escaped == '0') {
          result.append(subject, start, end);
        } else if (Ascii.isDigit(escaped)) {
          result.append(Values.toText(matcher.capture(escaped - '1', start, end), budget));
        } else {
          result.append(escaped);
        }
      }
    }
  }
}
