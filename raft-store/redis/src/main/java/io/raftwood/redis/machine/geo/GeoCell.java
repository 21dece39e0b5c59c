package io.raftwood.redis.machine.geo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A cell of the grid that divides longitudes and latitudes into 2^{@code bits} parts each. Its hash
 * interleaves the bits of column and row, so the scores of the positions in it are one range. As in
 * Redis, the greatest longitude and latitude lie in a column and a row just outside the grid.
 */
record GeoCell(long column, long row, int bits) {
  /** The grid of scores: a double holds its hashes exactly. */
  static final int BITS_MAX = 26;

  /** The cell of {@code point} in a grid that reaches to {@code latitudeMax}. */
  static GeoCell of(GeoPoint point, int bits, double latitudeMax) {
    return new GeoCell(
        index(point.longitude(), GeoPoint.LONGITUDE_MAX, bits),
        index(point.latitude(), latitudeMax, bits),
        bits);
  }

  /**
   * The cells that a rectangle touches, in the order of their scores, from the finest grid whose
   * cells are half as wide and as high as it is. Its longitudes may reach beyond the date line.
   */
  static List<GeoCell> covering(double west, double east, double south, double north) {
    double share =
        Math.max((east - west) / GeoPoint.LONGITUDE_MAX, (north - south) / GeoPoint.LATITUDE_MAX)
            / 2;
    int bits = BITS_MAX;
    while (bits > 1 && share * (1L << bits) > 2) {
      bits--;
    }
    long size = 1L << bits;
    Set<Long> columns = new TreeSet<>();
    long last = index(east, GeoPoint.LONGITUDE_MAX, bits);
    for (long column = index(west, GeoPoint.LONGITUDE_MAX, bits); column <= last; column++) {
      columns.add(Math.floorMod(column, size));
    }
    if (columns.contains(0L)) {
      // Longitude 180 is -180, but has a column of its own.
      columns.add(size);
    }
    List<GeoCell> cells = new ArrayList<>();
    long top = index(north, GeoPoint.LATITUDE_MAX, bits);
    for (long row = index(south, GeoPoint.LATITUDE_MAX, bits); row <= top; row++) {
      for (long column : columns) {
        cells.add(new GeoCell(column, row, bits));
      }
    }
    cells.sort(Comparator.comparingLong(GeoCell::hash));
    return cells;
  }

  private static long index(double degrees, double max, int bits) {
    return (long) Math.floor((degrees + max) / (2 * max) * (1L << bits));
  }

  static GeoCell ofScore(double score) {
    // Scores that ZADD wrote become unsigned integers as they do for Redis on x86-64.
    long hash = score < 0x1p63 ? (long) score : score < 0x1p64 ? (long) (score - 0x1p64) : 0;
    long column = 0;
    long row = 0;
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      row |= ((hash >> (2 * bit)) & 1) << bit;
      column |= ((hash >> (2 * bit + 1)) & 1) << bit;
    }
    return new GeoCell(column, row, BITS_MAX);
  }

  long hash() {
    long hash = 0;
    for (int bit = 0; bit <= bits; bit++) {
      hash |= (((row >> bit) & 1) | (((column >> bit) & 1) << 1)) << (2 * bit);
    }
    return hash;
  }

  double firstScore() {
    return (double) (hash() << (2 * (BITS_MAX - bits)));
  }

  /** The exclusive upper bound of the cell's scores. */
  double endScore() {
    return (double) ((hash() + 1) << (2 * (BITS_MAX - bits)));
  }

  double west() {
    return edge(column, GeoPoint.LONGITUDE_MAX);
  }

  double east() {
    return edge(column + 1, GeoPoint.LONGITUDE_MAX);
  }

  double south() {
    return edge(row, GeoPoint.LATITUDE_MAX);
  }

  double north() {
    return edge(row + 1, GeoPoint.LATITUDE_MAX);
  }

  private double edge(long index, double max) {
    return (double) index / (1L << bits) * (2 * max) - max;
  }
}
