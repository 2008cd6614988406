package io.vedette.store.type.geo;

import java.util.List;

/** The area that a search covers; all sizes are in metres. */
sealed interface GeoShape permits GeoShape.Symmetric, GeoPolygon {
  /** The distance returned for a position outside the shape. */
  double OUTSIDE = -1;

  /** The distance of a position from the centre; {@link #OUTSIDE} if it is not in the shape. */
  double distanceM(Position centre, Position place);

  /** The cells that cover the shape, in search order. */
  List<GeoCell> cells(Position centre);

  /** A shape that extends equally in opposite directions from the centre. */
  sealed interface Symmetric extends GeoShape {
    /** How far it reaches to the north and south. */
    double halfHeightM();

    /** How far it reaches to the east and west. */
    double halfWidthM();

    /** The distance from the centre to the shape's farthest point. */
    double reachM();

    @Override
    default List<GeoCell> cells(Position centre) {
      return GeoArea.cells(centre, this);
    }
  }

  record Circle(double radiusM) implements Symmetric {
    @Override
    public double distanceM(Position centre, Position place) {
      double distance = centre.distanceM(place);
      return distance > radiusM ? OUTSIDE : distance;
    }

    @Override
    public double halfHeightM() {
      return radiusM;
    }

    @Override
    public double halfWidthM() {
      return radiusM;
    }

    @Override
    public double reachM() {
      return radiusM;
    }
  }

  /** A rectangle along meridians and parallels. */
  record Box(double widthM, double heightM) implements Symmetric {
    @Override
    public double distanceM(Position centre, Position place) {
      boolean outside =
          centre.northwardM(place) > heightM / 2 || centre.eastwardM(place) > widthM / 2;
      return outside ? OUTSIDE : centre.distanceM(place);
    }

    @Override
    public double halfHeightM() {
      return heightM / 2;
    }

    @Override
    public double halfWidthM() {
      return widthM / 2;
    }

    @Override
    public double reachM() {
      return Math.sqrt(widthM / 2 * (widthM / 2) + heightM / 2 * (heightM / 2));
    }
  }
}
