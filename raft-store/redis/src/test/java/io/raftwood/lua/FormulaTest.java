package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormulaTest {
  private static final String LOCALS =
      "local a, b, text, none = 7, 2, '10' local captured = 1 local function set() captured = 5 end"
          + " local object = setmetatable({}, {__mul = function() set() return 100 end}) ";

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a - b - 1; 4",
        "a - (b - 1) * 3 + a % b / 4; 4.25",
        "a + b ^ 3 * b; 23",
        "a * b + text * (a - b); 64",
        "(a or b) + 1; 8",
        "(none or b) + 1; 3",
        "a * (b or a + 1); 14",
        "captured + object * a + captured; 106",
        "a / 0; Infinity",
        "a % 0; NaN"
      })
  void hasTheValueOfItsInstructions(String formula, double value) {
    assertThat(run("return " + formula)).isEqualTo(value);
  }

  @Test
  void aLongOneNeedsNoDeepStack() {
    assertThat(run("return a" + " + b".repeat(20_000))).isEqualTo(40_007.0);
  }

  @Test
  void anErrorNamesItsOperand() {
    assertThatThrownBy(() -> run("return a * b + none * 2"))
        .isInstanceOfSatisfying(
            LuaError.class, e -> assertThat((String) e.value()).contains("local 'none'"));
  }

  private static Object run(String statement) {
    return Programs.run(LOCALS + statement, Budget.standard());
  }
}
