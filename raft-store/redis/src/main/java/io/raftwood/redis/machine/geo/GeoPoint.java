package io.raftwood.redis.machine.geo;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/**
 * A position in degrees. Trigonometry is that of {@link StrictMath}, which is the same on every
 * JVM. The order of the operations decides the last digits of stored distances, so it is part of
 * the log's format.
 */
record GeoPoint(double longitude, double latitude) {
  static final double LONGITUDE_MAX = 180;

  /** Where the Web Mercator projection ends. */
  static final double LATITUDE_MAX = 85.05112878;

  static final double EARTH_RADIUS_METERS = 6372797.560856;
  static final double RADIANS_PER_DEGREE = Math.PI / 180;

  /** The work of a distance, of parsing a number, or of printing one. */
  static final int STEPS = 200;

  private static final String BASE_32 = "0123456789bcdefghjkmnpqrstuvwxyz";

  /** From the next two arguments. */
  static GeoPoint parse(Arguments arguments, WorkAccount account) {
    double longitude = number(arguments.any(), RedisErrors.NOT_A_NUMBER.message(), account);
    double latitude = number(arguments.any(), RedisErrors.NOT_A_NUMBER.message(), account);
    if (Math.abs(longitude) > LONGITUDE_MAX || Math.abs(latitude) > LATITUDE_MAX) {
      throw RedisSyntaxException.of(
          "invalid longitude,latitude pair " + fixed(longitude, 6) + "," + fixed(latitude, 6));
    }
    return new GeoPoint(longitude, latitude);
  }

  /** Parses a double; {@code message} is the error for an invalid one. */
  static double number(Bytes argument, String message, WorkAccount account) {
    account.steps(STEPS + 4L * argument.length());
    return RedisDoubles.number(argument).orElseThrow(() -> RedisSyntaxException.of(message));
  }

  /** {@code number} with so many decimals, as C prints it. */
  static String fixed(double number, int decimals) {
    if (Double.isInfinite(number)) {
      return RedisDoubles.text(number);
    }
    String digits =
        new BigDecimal(Math.abs(number)).setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    return number < 0 ? "-" + digits : digits;
  }

  /** The middle of the cell that a score stands for. Any score of a sorted set stands for one. */
  static GeoPoint ofScore(double score) {
    GeoCell cell = GeoCell.ofScore(score);
    return new GeoPoint(
        clamp((cell.west() + cell.east()) / 2, LONGITUDE_MAX),
        clamp((cell.south() + cell.north()) / 2, LATITUDE_MAX));
  }

  private static double clamp(double degrees, double max) {
    return Math.max(-max, Math.min(max, degrees));
  }

  double score() {
    return GeoCell.of(this, GeoCell.BITS_MAX, LATITUDE_MAX).firstScore();
  }

  /** The standard geohash, whose latitudes reach the poles. Its 11th character is always 0. */
  String geohash() {
    long hash = GeoCell.of(this, GeoCell.BITS_MAX, 90).hash();
    StringBuilder text = new StringBuilder();
    for (int shift = 2 * GeoCell.BITS_MAX - 5; shift >= 0; shift -= 5) {
      text.append(BASE_32.charAt((int) (hash >> shift) & 0x1f));
    }
    return text.append('0').toString();
  }

  /** The distance on a sphere, by the haversine formula. */
  double metersTo(GeoPoint other) {
    double across = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
    if (across == 0) {
      return metersToLatitude(other.latitude);
    }
    double from = radians(latitude);
    double to = radians(other.latitude);
    double along = StrictMath.sin((to - from) / 2);
    double haversine = along * along + StrictMath.cos(from) * StrictMath.cos(to) * across * across;
    // Rounding can take it beyond 1 for antipodes.
    return 2 * EARTH_RADIUS_METERS * StrictMath.asin(Math.min(1, StrictMath.sqrt(haversine)));
  }

  double metersToLatitude(double other) {
    return EARTH_RADIUS_METERS * Math.abs(radians(other) - radians(latitude));
  }

  private static double radians(double degrees) {
    return degrees * RADIANS_PER_DEGREE;
  }

  /** Longitude and latitude, with up to 17 decimals. */
  RedisReply reply(WorkLimit limit) {
    return new RedisReply.Array(List.of(coordinate(longitude, limit), coordinate(latitude, limit)));
  }

  private static RedisReply coordinate(double degrees, WorkLimit limit) {
    BigDecimal rounded = new BigDecimal(degrees).setScale(17, RoundingMode.HALF_EVEN);
    Bytes text = Bytes.utf8(rounded.stripTrailingZeros().toPlainString());
    limit.take(text);
    return new RedisReply.Resp3(RedisReply.Resp3.Type.DOUBLE, text);
  }
}
