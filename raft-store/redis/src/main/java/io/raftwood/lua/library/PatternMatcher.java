package io.raftwood.lua.library;

import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Values;
import java.util.Arrays;

/** Matches one pattern against one subject by backtracking. Each test of a character is a step. */
final class PatternMatcher {
  static final int NO_MATCH = -1;

  private static final int MAX_CAPTURES = 32;
  private static final int MAX_DEPTH = 200;
  private static final int SET_BYTES_PER_STEP = 8;

  // In place of a capture's length.
  private static final int OPEN = -1;
  private static final int POSITION = -2;

  private final String subject;
  private final String pattern;
  private final Budget budget;
  private final int[] starts = new int[MAX_CAPTURES];
  private final int[] lengths = new int[MAX_CAPTURES];
  private int captures;
  private int depth;

  /** As in Lua 5.1, a NUL ends the pattern. */
  PatternMatcher(String subject, String pattern, Budget budget) {
    budget.scan(pattern.length());
    this.subject = subject;
    this.pattern = Values.beforeNul(pattern);
    this.budget = budget;
  }

  /** Where a match that begins at the index ends, for the pattern from its own index on. */
  int matchAt(int index, int patternIndex) {
    captures = 0;
    depth = 0;
    return match(index, patternIndex);
  }

  /** The captures of the latest match; none if the pattern has none. */
  Object[] captures() {
    Object[] values = new Object[captures];
    Arrays.setAll(values, index -> capture(index, 0, 0));
    return values;
  }

  /** The captures of the latest match, or else the whole match. */
  Object[] results(int start, int end) {
    return captures == 0 ? new Object[] {capture(0, start, end)} : captures();
  }

  /** A capture from 0. The whole match stands in for the first if there is none. */
  Object capture(int index, int start, int end) {
    if (index == 0 && captures == 0) {
      return budget.string(subject.substring(start, end));
    } else if (index >= captures) {
      throw LuaError.inCaller("invalid capture index");
    } else if (lengths[index] == OPEN) {
      throw LuaError.inCaller("unfinished capture");
    } else if (lengths[index] == POSITION) {
      return starts[index] + 1.0;
    }
    return budget.string(subject.substring(starts[index], starts[index] + lengths[index]));
  }

  private int match(int index, int item) {
    if (++depth > MAX_DEPTH) {
      throw LuaError.inCaller("pattern too complex");
    }
    int end = matchItems(index, item);
    depth--;
    return end;
  }

  /** Goes through the items that leave no choice, and recurses at the first that does. */
  private int matchItems(int start, int firstItem) {
    int index = start;
    int item = firstItem;
    while (index != NO_MATCH && item < pattern.length()) {
      budget.step(1);
      char c = pattern.charAt(item);
      if (c == '(' || c == ')') {
        return c == '(' ? openCapture(index, item) : closeCapture(index, item);
      }
      int next = specialItemEnd(item);
      if (next != NO_MATCH) {
        index = matchSpecialItem(index, item, next);
      } else {
        next = classEnd(item);
        if ("?*+-".indexOf(patternAt(next)) >= 0) {
          return matchRepetition(index, item, next);
        }
        index = matches(index, item, next) ? index + 1 : NO_MATCH;
      }
      item = next;
    }
    return index;
  }

  private char patternAt(int index) {
    return index < pattern.length() ? pattern.charAt(index) : 0;
  }

  private char subjectAt(int index) {
    return index >= 0 && index < subject.length() ? subject.charAt(index) : 0;
  }

  private int classEnd(int item) {
    int end = CharacterClasses.end(pattern, item);
    budget.step((end - item) / SET_BYTES_PER_STEP);
    return end;
  }

  private boolean matches(int index, int item, int itemEnd) {
    return index < subject.length()
        && CharacterClasses.matches(pattern, item, itemEnd, subject.charAt(index));
  }

  /** The end of a final {@code $}, {@code %b}, {@code %f} or back reference; else NO_MATCH. */
  private int specialItemEnd(int item) {
    if (pattern.charAt(item) != '%') {
      return pattern.charAt(item) == '$' && item + 1 == pattern.length() ? item + 1 : NO_MATCH;
    }
    char kind = patternAt(item + 1);
    if (kind == 'b' && item + 4 > pattern.length()) {
      throw LuaError.inCaller("unbalanced pattern");
    }
    if (kind == 'f' && patternAt(item + 2) != '[') {
      throw LuaError.inCaller("missing '[' after '%f' in pattern");
    }
    return switch (kind) {
      case 'b' -> item + 4;
      case 'f' -> classEnd(item + 2);
      default -> Ascii.isDigit(kind) ? item + 2 : NO_MATCH;
    };
  }

  private int matchSpecialItem(int index, int item, int itemEnd) {
    return switch (patternAt(item + 1)) {
      case 0 -> index == subject.length() ? index : NO_MATCH;
      case 'b' -> matchBalanced(index, pattern.charAt(item + 2), pattern.charAt(item + 3));
      case 'f' -> {
        boolean before = CharacterClasses.matches(pattern, item + 2, itemEnd, subjectAt(index - 1));
        boolean after = CharacterClasses.matches(pattern, item + 2, itemEnd, subjectAt(index));
        yield after && !before ? index : NO_MATCH;
      }
      default -> matchBackReference(index, pattern.charAt(item + 1) - '1');
    };
  }

  private int matchBalanced(int start, char opening, char closing) {
    if (subjectAt(start) != opening) {
      return NO_MATCH;
    }
    int open = 1;
    for (int index = start + 1; index < subject.length(); index++) {
      budget.step(1);
      if (subject.charAt(index) == closing) {
        open--;
      } else if (subject.charAt(index) == opening) {
        open++;
      }
      if (open == 0) {
        return index + 1;
      }
    }
    return NO_MATCH;
  }

  private int matchBackReference(int index, int capture) {
    if (capture < 0 || capture >= captures || lengths[capture] == OPEN) {
      throw LuaError.inCaller("invalid capture index");
    }
    int length = lengths[capture];
    budget.move(Math.max(0, length));
    return length != POSITION && subject.regionMatches(index, subject, starts[capture], length)
        ? index + length
        : NO_MATCH;
  }

  private int matchRepetition(int index, int item, int quantifier) {
    char kind = pattern.charAt(quantifier);
    int stepsPerTest = 1 + (quantifier - item) / SET_BYTES_PER_STEP;
    if (kind == '-') {
      return matchShortest(index, item, quantifier, stepsPerTest);
    }
    int last = index;
    while ((kind != '?' || last == index) && matches(last, item, quantifier)) {
      budget.step(stepsPerTest);
      last++;
    }
    int end = NO_MATCH;
    for (int first = kind == '+' ? index + 1 : index; end == NO_MATCH && last >= first; last--) {
      end = match(last, quantifier + 1);
    }
    return end;
  }

  private int matchShortest(int start, int item, int quantifier, int stepsPerTest) {
    int index = start;
    int end = match(index, quantifier + 1);
    while (end == NO_MATCH && matches(index, item, quantifier)) {
      budget.step(stepsPerTest);
      end = match(++index, quantifier + 1);
    }
    return end;
  }

  private int openCapture(int index, int item) {
    if (captures == MAX_CAPTURES) {
      throw LuaError.inCaller("too many captures");
    }
    boolean position = patternAt(item + 1) == ')';
    starts[captures] = index;
    lengths[captures++] = position ? POSITION : OPEN;
    int end = match(index, item + (position ? 2 : 1));
    if (end == NO_MATCH) {
      captures--;
    }
    return end;
  }

  private int closeCapture(int index, int item) {
    int capture = captures - 1;
    while (capture >= 0 && lengths[capture] != OPEN) {
      capture--;
    }
    if (capture < 0) {
      throw LuaError.inCaller("invalid pattern capture");
    }
    lengths[capture] = index - starts[capture];
    int end = match(index, item + 1);
    if (end == NO_MATCH) {
      lengths[capture] = OPEN;
    }
    return end;
  }
}
