package io.raftwood.bench.sweep;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongBinaryOperator;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of an operation, with the placeholders that {@code lines.txt} explains. */
final class Template {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "<times ([^>]+)>(.*?)</times>|<(m|text|value)\\b ?([^>]*)>|<([^>]+)>", Pattern.DOTALL);
  private static final int TEXT_BYTES = 100;
  private static final int NAME_DIGITS = 9;
  private static final String NOISE = noise();

  private final List<BiConsumer<StringBuilder, Variables>> parts = new ArrayList<>();

  Template(String source) {
    Matcher found = PLACEHOLDER.matcher(source);
    int end = 0;
    while (found.find()) {
      parts.add(literal(source.substring(end, found.start())));
      parts.add(placeholder(found));
      end = found.end();
    }
    parts.add(literal(source.substring(end)));
  }

  /** The text of the next operation. */
  String next(Variables variables) {
    StringBuilder text = new StringBuilder();
    variables.next(0);
    append(text, variables);
    return text.toString();
  }

  /** Arithmetic on variables and constants, from left to right. */
  static ToLongFunction<Variables> expression(String source) {
    String[] tokens = source.splitWithDelimiters("[-+*/%]", 0);
    ToLongFunction<Variables> result = Variables.named(tokens[0]);
    for (int at = 1; at < tokens.length; at += 2) {
      ToLongFunction<Variables> left = result;
      ToLongFunction<Variables> right = Variables.named(tokens[at + 1]);
      LongBinaryOperator operator =
          switch (tokens[at]) {
            case "+" -> (a, b) -> a + b;
            case "-" -> (a, b) -> a - b;
            case "*" -> (a, b) -> a * b;
            case "/" -> (a, b) -> a / b;
            default -> (a, b) -> a % b;
          };
      result = values -> operator.applyAsLong(left.applyAsLong(values), right.applyAsLong(values));
    }
    return result;
  }

  private void append(StringBuilder text, Variables variables) {
    parts.forEach(part -> part.accept(text, variables));
  }

  private static BiConsumer<StringBuilder, Variables> literal(String literal) {
    return (text, _) -> text.append(literal);
  }

  private static BiConsumer<StringBuilder, Variables> placeholder(Matcher found) {
    if (found.group(1) != null) {
      return repeated(expression(found.group(1)), new Template(found.group(2)));
    }
    if (found.group(5) != null) {
      ToLongFunction<Variables> number = expression(found.group(5));
      return (text, values) -> text.append(number.applyAsLong(values));
    }
    String argument = found.group(4);
    return switch (found.group(3)) {
      case "m" -> name(expression(argument.isEmpty() ? "r" : argument));
      case "value" -> noise(expression("r"), _ -> TEXT_BYTES);
      default ->
          noise(expression("x"), argument.isEmpty() ? _ -> TEXT_BYTES : expression(argument));
    };
  }

  private static BiConsumer<StringBuilder, Variables> repeated(
      ToLongFunction<Variables> times, Template body) {
    return (text, values) -> {
      long count = times.applyAsLong(values);
      for (long index = 0; index < count; index++) {
        if (index > 0) {
          values.next(index);
        }
        body.append(text, values);
      }
    };
  }

  private static BiConsumer<StringBuilder, Variables> name(ToLongFunction<Variables> number) {
    return (text, values) -> {
      String digits = Long.toString(number.applyAsLong(values));
      text.append('m').repeat('0', Math.max(0, NAME_DIGITS - digits.length())).append(digits);
    };
  }

  private static BiConsumer<StringBuilder, Variables> noise(
      ToLongFunction<Variables> seed, ToLongFunction<Variables> length) {
    return (text, values) -> {
      int half = NOISE.length() / 2;
      int from = (int) (seed.applyAsLong(values) * TEXT_BYTES % half);
      for (long left = length.applyAsLong(values); left > 0; left -= half) {
        text.append(NOISE, from, from + (int) Math.min(left, half));
      }
    };
  }

  private static String noise() {
    byte[] bytes = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
