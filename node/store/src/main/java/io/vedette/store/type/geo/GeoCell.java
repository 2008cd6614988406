package io.vedette.store.type.geo;

/**
 * A geohash cell: a rectangle of the grid that results from halving both axes {@code step} times.
 *
 * <p>The cell's number interleaves the bits of row and column, with each column bit above the row
 * bit. Redis stores the number for 26 steps as the score.
 *
 * @param row counted from the south
 * @param column counted from the west
 * @param step 1 to 26
 */
record GeoCell(long row, long column, int step) {
  static final double MAX_LATITUDE = 85.05112878;
  static final double MAX_LONGITUDE = 180;
  static final int MAX_STEP = 26;

  private static final int SCORE_BITS = 2 * MAX_STEP;

  /** Returns the cell that contains a position. */
  static GeoCell of(Position at, int step) {
    return of(at, step, MAX_LATITUDE);
  }

  /** Returns the cell that contains a position, in a grid with the given latitude range. */
  static GeoCell of(Position at, int step, double maxLatitude) {
    double cells = 1L << step;
    double row = (at.latitude() + maxLatitude) / (2 * maxLatitude) * cells;
    double column = (at.longitude() + MAX_LONGITUDE) / (2 * MAX_LONGITUDE) * cells;
    return new GeoCell((int) (long) row & 0xFFFFFFFFL, (int) (long) column & 0xFFFFFFFFL, step);
  }

  /** Returns the full-precision cell that a score encodes. */
  static GeoCell ofScore(double score) {
    long bits = (long) score;
    return new GeoCell(everySecondBit(bits), everySecondBit(bits >>> 1), MAX_STEP);
  }

  /** Decodes a score to the centre of its cell. */
  static Position position(double score) {
    GeoCell cell = ofScore(score);
    double longitude = (cell.west() + cell.east()) / 2;
    double latitude = (cell.south() + cell.north()) / 2;
    return new Position(
        Math.clamp(longitude, -MAX_LONGITUDE, MAX_LONGITUDE),
        Math.clamp(latitude, -MAX_LATITUDE, MAX_LATITUDE));
  }

  private static long everySecondBit(long bits) {
    long x = bits & 0x5555555555555555L;
    x = (x | x >>> 1) & 0x3333333333333333L;
    x = (x | x >>> 2) & 0x0F0F0F0F0F0F0F0FL;
    x = (x | x >>> 4) & 0x00FF00FF00FF00FFL;
    x = (x | x >>> 8) & 0x0000FFFF0000FFFFL;
    return (x | x >>> 16) & 0x00000000FFFFFFFFL;
  }

  private static long spread(long bits) {
    long x = bits & 0xFFFFFFFFL;
    x = (x | x << 16) & 0x0000FFFF0000FFFFL;
    x = (x | x << 8) & 0x00FF00FF00FF00FFL;
    x = (x | x << 4) & 0x0F0F0F0F0F0F0F0FL;
    x = (x | x << 2) & 0x3333333333333333L;
    return (x | x << 1) & 0x5555555555555555L;
  }

  /** Returns the cell's geohash: the interleaved bits of row and column. */
  long number() {
    return spread(row) | spread(column) << 1;
  }

  /** Returns the lowest score in this cell. */
  long firstScore() {
    return number() << SCORE_BITS - 2 * step;
  }

  /** Returns the exclusive upper bound of the scores in this cell. */
  long endScore() {
    return number() + 1 << SCORE_BITS - 2 * step;
  }

  /**
   * Returns the cell at an offset to the north and east, wrapping around. An unchanged coordinate
   * is not wrapped, because positions on the outer edge lie one cell beyond the grid.
   */
  GeoCell moved(int rows, int columns) {
    long mask = (1L << step) - 1;
    return new GeoCell(
        rows == 0 ? row : row + rows & mask, columns == 0 ? column : column + columns & mask, step);
  }

  double south() {
    return -MAX_LATITUDE + row / (double) (1L << step) * (2 * MAX_LATITUDE);
  }

  double north() {
    return -MAX_LATITUDE + (row + 1) / (double) (1L << step) * (2 * MAX_LATITUDE);
  }

  double west() {
    return -MAX_LONGITUDE + column / (double) (1L << step) * (2 * MAX_LONGITUDE);
  }

  double east() {
    return -MAX_LONGITUDE + (column + 1) / (double) (1L << step) * (2 * MAX_LONGITUDE);
  }
}
