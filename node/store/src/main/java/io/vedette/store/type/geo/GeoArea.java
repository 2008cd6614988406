package io.vedette.store.type.geo;

import java.util.ArrayList;
import java.util.List;

/** Finds the geohash cells that cover a shape: the cell of its centre and any neighbours needed. */
final class GeoArea {
  /** Approximately half the length of the equator, in metres. */
  private static final double WIDEST_M = 20037726.37;

  private static final double HIGH_LATITUDE = 66;
  private static final double HIGHEST_LATITUDE = 80;

  /** The row and column offsets from the centre's cell, in the order in which Redis visits them. */
  private static final int[][] AROUND = {
    {0, 0}, {1, 0}, {-1, 0}, {0, 1}, {0, -1}, {1, 1}, {1, -1}, {-1, 1}, {-1, -1}
  };

  private final double south;
  private final double north;
  private final double west;
  private final double east;

  private GeoArea(Position centre, GeoShape.Symmetric shape) {
    double latitude = centre.latitude();
    double up = Position.degrees(shape.halfHeightM() / Position.EARTH_RADIUS_M);
    // Circles of latitude get shorter toward the poles.
    double polewards = latitude < 0 ? latitude - up : latitude + up;
    double across =
        Position.degrees(
            shape.halfWidthM()
                / Position.EARTH_RADIUS_M
                / StrictMath.cos(Position.radians(polewards)));
    south = latitude - up;
    north = latitude + up;
    west = centre.longitude() - across;
    east = centre.longitude() + across;
  }

  /** Returns the cells to search, in order and without consecutive duplicates. */
  static List<GeoCell> cells(Position centre, GeoShape.Symmetric shape) {
    return new GeoArea(centre, shape).around(centre, steps(shape.reachM(), centre.latitude()));
  }

  /** Returns the geohash precision at which three adjacent cells usually cover the distance. */
  private static int steps(double reachM, double latitude) {
    if (reachM == 0) {
      return GeoCell.MAX_STEP;
    }
    int step = 1;
    for (double reach = reachM; reach < WIDEST_M; reach *= 2) {
      step++;
    }
    step -= 2;
    double fromEquator = Math.abs(latitude);
    step -= fromEquator > HIGH_LATITUDE ? 1 : 0;
    step -= fromEquator > HIGHEST_LATITUDE ? 1 : 0;
    return Math.clamp(step, 1, GeoCell.MAX_STEP);
  }

  private List<GeoCell> around(Position centre, int steps) {
    GeoCell middle = GeoCell.of(centre, steps);
    if (steps > 1 && !isCovered(middle)) {
      middle = GeoCell.of(centre, steps - 1);
    }
    List<GeoCell> cells = new ArrayList<>(AROUND.length);
    for (int[] move : AROUND) {
      GeoCell cell = middle.moved(move[0], move[1]);
      boolean needed = middle.step() < 2 || isNeeded(middle, move[0], move[1]);
      if (needed && (cells.isEmpty() || !cells.getLast().equals(cell))) {
        cells.add(cell);
      }
    }
    return cells;
  }

  private boolean isCovered(GeoCell middle) {
    return middle.moved(1, 0).north() >= north
        && middle.moved(-1, 0).south() <= south
        && middle.moved(0, 1).east() >= east
        && middle.moved(0, -1).west() <= west;
  }

  /** Whether the shape extends into the neighbouring cell at this row and column offset. */
  private boolean isNeeded(GeoCell middle, int rows, int columns) {
    return !(rows < 0 && middle.south() < south
        || rows > 0 && middle.north() > north
        || columns < 0 && middle.west() < west
        || columns > 0 && middle.east() > east);
  }
}
