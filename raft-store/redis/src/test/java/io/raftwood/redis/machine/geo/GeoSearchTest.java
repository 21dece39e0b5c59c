package io.raftwood.redis.machine.geo;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Searches find exactly the members within their shape, wherever it lies and however large. */
class GeoSearchTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261227);
  private static final double[] LENGTHS = {
    0, 1e-300, 20_020_730, 4.1e7, 1e308, Double.POSITIVE_INFINITY
  };

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final InMemoryRedis redis = new InMemoryRedis();

  /** Often at an end of the range or at 0, which are edges of cells in every grid. */
  private double degrees(double max) {
    return random.nextBoolean() ? random.nextDouble(-max, max) : max * random.nextInt(-1, 2);
  }

  private double near(double degrees, double spread, double max) {
    return Math.max(-max, Math.min(max, degrees + random.nextDouble(-spread, spread)));
  }

  private double length(double spread) {
    return random.nextInt(10) == 0
        ? LENGTHS[random.nextInt(LENGTHS.length)]
        : random.nextDouble(spread * 111_000);
  }

  private static String text(double number) {
    return RedisDoubles.text(number);
  }

  private static List<String> members(RedisReply reply) {
    return ((RedisReply.Array) reply)
        .replies().stream().map(member -> ((RedisReply.Bulk) member).value().toUtf8()).toList();
  }

  @Test
  void aSearchEqualsAFilterOverAllMembers() {
    int found = 0;
    for (int round = 0; round < 100; round++) {
      GeoPoint center =
          new GeoPoint(degrees(GeoPoint.LONGITUDE_MAX), degrees(GeoPoint.LATITUDE_MAX));
      double spread = 360 / Math.pow(2, random.nextInt(random.nextBoolean() ? 6 : 26));
      Map<String, GeoPoint> positions = fill(center, spread);
      for (int i = 0; i < 20; i++) {
        double width = length(spread);
        boolean box = random.nextBoolean();
        GeoShape shape = new GeoShape(box, width, box ? length(spread) : width, 1);
        String call =
            "geosearch k fromlonlat %s %s %s m"
                .formatted(
                    text(center.longitude()),
                    text(center.latitude()),
                    box
                        ? "bybox " + text(2 * width) + " " + text(2 * shape.halfHeight())
                        : "byradius " + text(width));
        List<String> within =
            members(redis.call("zrange", "k", "0", "-1")).stream()
                .filter(member -> shape.metersWithin(center, positions.get(member)).isPresent())
                .toList();
        assertThat(members(redis.call(call.split(" "))))
            .as("seed %d: %s", SEED, call)
            .isEqualTo(within);
        assertThat(shape.cells(center)).hasSizeLessThanOrEqualTo(12);
        found += within.size();
      }
    }
    assertThat(found).isGreaterThan(10_000);
  }

  /** Replaces the members by new ones around {@code center}, on both sides of the date line. */
  private Map<String, GeoPoint> fill(GeoPoint center, double spread) {
    List<String> call = new ArrayList<>(List.of("geoadd", "k"));
    Map<String, GeoPoint> positions = new HashMap<>();
    for (int i = 0; i < 100; i++) {
      double longitude = center.longitude() * (i % 3 == 0 ? -1 : 1);
      GeoPoint point =
          new GeoPoint(
              near(longitude, spread, GeoPoint.LONGITUDE_MAX),
              near(center.latitude(), spread, GeoPoint.LATITUDE_MAX));
      call.addAll(List.of(text(point.longitude()), text(point.latitude()), "m" + i));
      positions.put("m" + i, GeoPoint.ofScore(point.score()));
    }
    assertThat(redis.call(call.toArray(String[]::new))).isInstanceOf(RedisReply.Number.class);
    return positions;
  }

  @Test
  void anyTakesTheFirstMatchesByScore() {
    redis.call("geoadd k 1 1 far 2 2 near 3 3 here".split(" "));
    String search = "geosearch k frommember here byradius 1000 km count 2";
    assertThat(members(redis.call(search.split(" ")))).containsExactly("here", "near");
    assertThat(members(redis.call((search + " any asc").split(" "))))
        .containsExactly("near", "far");
  }
}
