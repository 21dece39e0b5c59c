package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.TestSettings;
import io.raftwood.level.FeatureLevel;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** At a released feature level, this build makes of each entry of a log what the release did. */
class FormerApplyTest {
  static IntStream releasedLevels() {
    return IntStream.rangeClosed(FeatureLevel.RELEASE_1_0, FeatureLevel.OLDEST_SERVED);
  }

  static IntStream replayedLevels() {
    return TestSettings.cases(releasedLevels(), IntStream.of(FeatureLevel.OLDEST_SERVED));
  }

  private static Recording recording(int level) {
    return new Recording(Checkout.path("api-server/test/former/outcomes"), level);
  }

  @ParameterizedTest
  @MethodSource("replayedLevels")
  @Tag("compute")
  void resultsRefusalsPricesAndRowsAreThoseOfTheRelease(int level) throws Exception {
    List<Bytes> log = recording(level).log();
    List<String> theirs = recording(level).digests();

    Iterator<Replay.Outcome> outcomes = Replay.outcomes(level, log);

    assertThat(theirs).hasSameSizeAs(log).isNotEmpty();
    for (int i = 0; i < log.size(); i++) {
      Replay.Outcome ours = outcomes.next();
      assertThat(ours.digest())
          .as(
              "digests of result, charges and all rows after entry %d of level %d, '%s', which now has %s",
              i + 1, level, Replay.shown(log.get(i)), ours)
          .isEqualTo(theirs.get(i));
    }
  }

  /** A log that reached every limit would take minutes. A new level's value needs a new name. */
  @ParameterizedTest
  @MethodSource("releasedLevels")
  void constantsKeepTheirValues(int level) throws Exception {
    Map<String, String> ours = FrozenConstants.at(level);
    Map<String, String> theirs = recording(level).constants();

    theirs.keySet().retainAll(ours.keySet());

    assertThat(ours).containsAllEntriesOf(theirs);
  }

  @Test
  void noClassEscapesTheComparisonByMovingOrByANewName() throws Exception {
    int level = FeatureLevel.OLDEST_SERVED;
    Map<String, String> compared = recording(level).constants();
    compared.keySet().retainAll(FrozenConstants.at(level).keySet());

    assertThat(compared).containsKey("LevelLimits.transactionWork");
    assertThat(FrozenConstants.CLASSES)
        .allSatisfy(name ->
            assertThat(compared.keySet())
                .as(name)
                .anyMatch(key -> name.endsWith("." + key.substring(0, key.indexOf('.')))));
  }
}
