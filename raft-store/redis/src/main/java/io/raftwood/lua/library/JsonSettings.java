package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Numbers;
import java.util.List;

/** The settings of one instance of {@code cjson}, and the functions that read and change them. */
final class JsonSettings {
  static final int OFF = 0;
  static final int ON = 1;

  private static final List<String> SWITCH = List.of("off", "on");
  private static final List<String> SWITCH_OR_NULL = List.of("off", "on", "null");

  /** Whether too sparse an array becomes an object instead of an error. */
  int convertSparse = OFF;

  int sparseRatio = 2;
  int sparseSafeLength = 10;
  int encodeDepth = 1000;
  int decodeDepth = 1000;
  int precision = Numbers.DIGITS;

  /** How NaN and infinities are encoded: as an error, by their names, or as null. */
  int encodeInvalidNumbers = OFF;

  int decodeInvalidNumbers = ON;

  /** Without effect. */
  private int keepBuffer = ON;

  Object sparseArray(Arguments args) {
    checkCount(args, 3);
    convertSparse = option(args, convertSparse, SWITCH);
    sparseRatio = integer(args, 2, sparseRatio, 0, Integer.MAX_VALUE);
    sparseSafeLength = integer(args, 3, sparseSafeLength, 0, Integer.MAX_VALUE);
    return new Object[] {convertSparse == ON, (double) sparseRatio, (double) sparseSafeLength};
  }

  Object encodeMaxDepth(Arguments args) {
    encodeDepth = onlyInteger(args, encodeDepth, Integer.MAX_VALUE);
    return (double) encodeDepth;
  }

  Object decodeMaxDepth(Arguments args) {
    decodeDepth = onlyInteger(args, decodeDepth, Integer.MAX_VALUE);
    return (double) decodeDepth;
  }

  Object numberPrecision(Arguments args) {
    precision = onlyInteger(args, precision, Numbers.DIGITS);
    return (double) precision;
  }

  Object keepBuffer(Arguments args) {
    checkCount(args, 1);
    keepBuffer = option(args, keepBuffer, SWITCH);
    return keepBuffer == ON;
  }

  Object encodeInvalidNumbers(Arguments args) {
    checkCount(args, 1);
    encodeInvalidNumbers = option(args, encodeInvalidNumbers, SWITCH_OR_NULL);
    return encodeInvalidNumbers > ON ? "null" : (Object) (encodeInvalidNumbers == ON);
  }

  Object decodeInvalidNumbers(Arguments args) {
    checkCount(args, 1);
    decodeInvalidNumbers = option(args, decodeInvalidNumbers, SWITCH);
    return decodeInvalidNumbers == ON;
  }

  private static void checkCount(Arguments args, int most) {
    args.check(args.count() <= most, most + 1, "found too many arguments");
  }

  private static int option(Arguments args, int present, List<String> options) {
    if (args.get(1) instanceof Boolean on) {
      return on ? ON : OFF;
    }
    return args.option(1, options.get(present), options);
  }

  private static int onlyInteger(Arguments args, int present, int most) {
    checkCount(args, 1);
    return integer(args, 1, present, 1, most);
  }

  private static int integer(Arguments args, int position, int present, int least, int most) {
    int value = args.integer(position, present);
    if (value < least || value > most) {
      throw args.error(1, "expected integer between " + least + " and " + most);
    }
    return value;
  }
}
