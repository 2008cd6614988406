package io.vedette.store.type.geo;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The area of a BYPOLYGON search. As in Valkey, the edges are straight lines in the plane of
 * longitude and latitude, so a polygon cannot cross the 180th meridian.
 */
record GeoPolygon(List<Position> vertices) implements GeoShape {
  private static final int MAX_CELLS_PER_AXIS = 4;

  /** The mean of the vertices on the sphere, from which distances are measured. */
  Position centroid() {
    double x = 0;
    double y = 0;
    double z = 0;
    for (Position vertex : vertices) {
      double longitude = Position.radians(vertex.longitude());
      double latitude = Position.radians(vertex.latitude());
      x += StrictMath.cos(latitude) * StrictMath.cos(longitude);
      y += StrictMath.cos(latitude) * StrictMath.sin(longitude);
      z += StrictMath.sin(latitude);
    }
    return new Position(
        Position.degrees(StrictMath.atan2(y, x)),
        Position.degrees(StrictMath.atan2(z, StrictMath.hypot(x, y))));
  }

  @Override
  public double distanceM(Position centre, Position place) {
    return contains(place) ? centre.distanceM(place) : OUTSIDE;
  }

  /** Ray casting: a position is inside if an odd number of edges pass to the east of it. */
  private boolean contains(Position place) {
    boolean inside = false;
    Position from = vertices.getLast();
    for (Position to : vertices) {
      if (from.latitude() > place.latitude() != to.latitude() > place.latitude()) {
        double share = (place.latitude() - to.latitude()) / (from.latitude() - to.latitude());
        inside ^= place.longitude() < to.longitude() + share * (from.longitude() - to.longitude());
      }
      from = to;
    }
    return inside;
  }

  /** Covers the bounding box with the smallest cells of which only a few are needed. */
  @Override
  public List<GeoCell> cells(Position centre) {
    DoubleSummaryStatistics longitudes =
        vertices.stream().mapToDouble(Position::longitude).summaryStatistics();
    DoubleSummaryStatistics latitudes =
        vertices.stream().mapToDouble(Position::latitude).summaryStatistics();
    Position southWest = new Position(longitudes.getMin(), latitudes.getMin());
    Position northEast = new Position(longitudes.getMax(), latitudes.getMax());
    for (int step = GeoCell.MAX_STEP; ; step--) {
      GeoCell first = GeoCell.of(southWest, step);
      GeoCell last = GeoCell.of(northEast, step);
      if (last.row() - first.row() < MAX_CELLS_PER_AXIS
          && last.column() - first.column() < MAX_CELLS_PER_AXIS) {
        return cellsBetween(first, last);
      }
    }
  }

  private static List<GeoCell> cellsBetween(GeoCell first, GeoCell last) {
    List<GeoCell> cells = new ArrayList<>();
    for (long row = first.row(); row <= last.row(); row++) {
      for (long column = first.column(); column <= last.column(); column++) {
        cells.add(new GeoCell(row, column, first.step()));
      }
    }
    return cells;
  }
}
