package io.raftwood.redis.machine.geo;

import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.Arguments;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A circle or a box around a center that is given apart.
 *
 * @param halfWidth in units; the radius of a circle
 * @param halfHeight likewise
 * @param unitMeters the length of a unit
 */
record GeoShape(boolean box, double halfWidth, double halfHeight, double unitMeters) {
  /** About a meter, in degrees: more than rounding can move the outline. */
  private static final double MARGIN = 1e-5;

  /** From {@code radius unit}. */
  static GeoShape parseCircle(Arguments arguments, WorkAccount account) {
    double radius = GeoPoint.number(arguments.any(), "need numeric radius", account);
    if (radius < 0) {
      throw RedisSyntaxException.of("radius cannot be negative");
    }
    return new GeoShape(false, radius, radius, parseUnit(arguments));
  }

  /** From {@code width height unit}. */
  static GeoShape parseBox(Arguments arguments, WorkAccount account) {
    double width = GeoPoint.number(arguments.any(), "need numeric width", account);
    double height = GeoPoint.number(arguments.any(), "need numeric height", account);
    if (width < 0 || height < 0) {
      throw RedisSyntaxException.of("height or width cannot be negative");
    }
    return new GeoShape(true, width / 2, height / 2, parseUnit(arguments));
  }

  /** The meters of the unit that the next argument names. */
  static double parseUnit(Arguments arguments) {
    return switch (arguments.option()) {
      case "m" -> 1;
      case "km" -> 1000;
      case "ft" -> 0.3048;
      case "mi" -> 1609.34;
      default ->
          throw RedisSyntaxException.of("unsupported unit provided. please use M, KM, FT, MI");
    };
  }

  /** The meters from {@code center} to {@code point}; empty if that is outside. */
  OptionalDouble metersWithin(GeoPoint center, GeoPoint point) {
    if (!box) {
      double meters = center.metersTo(point);
      return meters > halfWidth * unitMeters ? OptionalDouble.empty() : OptionalDouble.of(meters);
    }
    boolean outside =
        point.metersToLatitude(center.latitude()) > halfHeight * unitMeters
            || point.metersTo(new GeoPoint(center.longitude(), point.latitude()))
                > halfWidth * unitMeters;
    return outside ? OptionalDouble.empty() : OptionalDouble.of(center.metersTo(point));
  }

  /** A few cells that cover the shape, in the order of their scores. */
  List<GeoCell> cells(GeoPoint center) {
    double along = arc(halfHeight) / GeoPoint.RADIANS_PER_DEGREE + MARGIN;
    double south = Math.max(-GeoPoint.LATITUDE_MAX, center.latitude() - along);
    double north = Math.min(GeoPoint.LATITUDE_MAX, center.latitude() + along);
    // By the haversine formula, two points that are an arc d apart, and no nearer to a pole than
    // latitude p, differ in longitude by an x with sin(x / 2) <= sin(d / 2) / cos(p).
    double cosine = StrictMath.cos(Math.max(-south, north) * GeoPoint.RADIANS_PER_DEGREE);
    double sine = Math.min(1, StrictMath.sin(arc(halfWidth) / 2) / cosine);
    double across = 2 * StrictMath.asin(sine) / GeoPoint.RADIANS_PER_DEGREE + MARGIN;
    return GeoCell.covering(center.longitude() - across, center.longitude() + across, south, north);
  }

  /** A length in units as an angle in radians, up to that of the antipode. */
  private double arc(double length) {
    return Math.min(Math.PI, length * unitMeters / GeoPoint.EARTH_RADIUS_METERS);
  }
}
