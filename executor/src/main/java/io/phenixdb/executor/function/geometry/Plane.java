package io.phenixdb.executor.function.geometry;

import io.phenixdb.executor.value.geometry.Figure;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures and relations of figures. A point counts as a circle or box of size 0. Stateless. */
final class Plane {
  static final int X = 0;
  static final int Y = 1;

  private Plane() {}

  /** The area of a box, a circle or a closed path; null for an open path. */
  static @Nullable Double area(Figure figure) {
    if (figure.kind() == ExtendedKind.BOX) {
      return (figure.x(0) - figure.x(1)) * (figure.y(0) - figure.y(1));
    } else if (figure.kind() == ExtendedKind.CIRCLE) {
      return figure.radius() * figure.radius() * Math.PI;
    }
    double sum = 0;
    for (int i = 0; i < figure.points(); i++) {
      sum += figure.x(i) * figure.y(i + 1);
      sum -= figure.y(i) * figure.x(i + 1);
    }
    return figure.isOpen() ? null : Math.abs(sum) / 2;
  }

  /** The length of a segment or a path. */
  static double length(Figure figure) {
    int edges = figure.points() - (figure.isOpen() || figure.kind() == ExtendedKind.LSEG ? 1 : 0);
    double sum = 0;
    for (int i = 0; i < edges; i++) {
      sum += Math.hypot(figure.x(i) - figure.x(i + 1), figure.y(i) - figure.y(i + 1));
    }
    return sum;
  }

  /** The mean of a figure's points. */
  static Figure center(Figure figure) {
    double x = 0;
    double y = 0;
    for (int i = 0; i < figure.points(); i++) {
      x += figure.x(i);
      y += figure.y(i);
    }
    return Figure.of(ExtendedKind.POINT, x / figure.points(), y / figure.points());
  }

  /** A figure other than a line, moved by a multiple of a vector. */
  static Figure moved(Figure figure, Figure vector, int factor) {
    double[] numbers = figure.numbers();
    for (int i = 0; i < figure.points(); i++) {
      numbers[2 * i] += factor * vector.x(0);
      numbers[2 * i + 1] += factor * vector.y(0);
    }
    return Figure.of(figure.kind(), numbers).opened(figure.isOpen());
  }

  /** A box as a polygon, clockwise from its lower left corner. */
  static Figure corners(Figure box) {
    return Figure.of(
        ExtendedKind.POLYGON,
        box.x(1),
        box.y(1),
        box.x(1),
        box.y(0),
        box.x(0),
        box.y(0),
        box.x(0),
        box.y(1));
  }

  static Figure circumcircle(Figure box) {
    Figure center = center(box);
    return Figure.of(ExtendedKind.CIRCLE, center.x(0), center.y(0), centerDistance(center, box));
  }

  /** Whether one figure ends before another one begins, along an axis. */
  static boolean precedes(Figure one, Figure other, int axis) {
    double slack = one.kind() == ExtendedKind.POLYGON ? 0 : Figure.EPSILON;
    return along(one, axis).max().orElseThrow() + one.radius() + slack
        < along(other, axis).min().orElseThrow() - other.radius();
  }

  private static DoubleStream along(Figure figure, int axis) {
    return IntStream.range(0, figure.points()).mapToDouble(axis == X ? figure::x : figure::y);
  }

  /** Whether two polygons have a point in common. */
  static boolean overlaps(Figure one, Figure other) {
    return hasVertexIn(one, other)
        || hasVertexIn(other, one)
        || IntStream.range(0, one.points())
            .anyMatch(i ->
                IntStream.range(0, other.points())
                    .anyMatch(j -> separates(one, i, other, j) && separates(other, j, one, i)));
  }

  private static boolean hasVertexIn(Figure one, Figure other) {
    return IntStream.range(0, one.points()).anyMatch(i -> encloses(other, one.x(i), one.y(i)));
  }

  /**
   * Whether the ends of another polygon's edge lie on opposite sides of the line through an edge.
   */
  private static boolean separates(Figure one, int edge, Figure other, int otherEdge) {
    double dx = one.x(edge + 1) - one.x(edge);
    double dy = one.y(edge + 1) - one.y(edge);
    IntToDoubleFunction side =
        end -> Math.signum(dx * (other.y(end) - one.y(edge)) - dy * (other.x(end) - one.x(edge)));
    return side.applyAsDouble(otherEdge) * side.applyAsDouble(otherEdge + 1) < 0;
  }

  private static double edgeDistance(Figure polygon, int edge, Figure point) {
    double dx = polygon.x(edge + 1) - polygon.x(edge);
    double dy = polygon.y(edge + 1) - polygon.y(edge);
    double x = point.x(0) - polygon.x(edge);
    double y = point.y(0) - polygon.y(edge);
    double share =
        dx == 0 && dy == 0 ? 0 : Math.clamp((x * dx + y * dy) / (dx * dx + dy * dy), 0, 1);
    return Math.hypot(x - share * dx, y - share * dy);
  }

  /** The distance of two circles, or of a polygon and a point. */
  static double distance(Figure one, Figure other) {
    if (one.kind() == ExtendedKind.POLYGON) {
      return contains(one, other)
          ? 0
          : IntStream.range(0, one.points())
              .mapToDouble(edge -> edgeDistance(one, edge, other))
              .min()
              .orElseThrow();
    }
    return Math.max(0, centerDistance(one, other) - (one.radius() + other.radius()));
  }

  private static double centerDistance(Figure one, Figure other) {
    return Math.hypot(one.x(0) - other.x(0), one.y(0) - other.y(0));
  }

  /** Whether two figures of one kind have the same numbers. */
  static boolean isSame(Figure one, Figure other) {
    double[] first = one.numbers();
    double[] second = other.numbers();
    return IntStream.range(0, first.length).allMatch(i -> Figure.isSame(first[i], second[i]));
  }

  /** Whether a box, circle or polygon contains a point, or a box or circle one of its kind. */
  static boolean contains(Figure outer, Figure inner) {
    double slack = inner.kind() == ExtendedKind.POINT ? 0 : Figure.EPSILON;
    return switch (outer.kind()) {
      case BOX -> isBelow(inner, 0, outer, 0, slack) && isBelow(outer, 1, inner, 1, slack);
      case CIRCLE -> centerDistance(outer, inner) <= outer.radius() - inner.radius() + slack;
      default -> encloses(outer, inner.x(0), inner.y(0));
    };
  }

  /** Whether a point of one figure is neither above nor right of a point of another. */
  private static boolean isBelow(
      Figure one, int point, Figure other, int otherPoint, double slack) {
    return one.x(point) <= other.x(otherPoint) + slack
        && one.y(point) <= other.y(otherPoint) + slack;
  }

  /** The nonzero winding rule; the boundary belongs to the polygon. */
  private static boolean encloses(Figure polygon, double x, double y) {
    int winding = 0;
    for (int i = 0; i < polygon.points(); i++) {
      double fromX = polygon.x(i) - x;
      double fromY = polygon.y(i) - y;
      double toX = polygon.x(i + 1) - x;
      double toY = polygon.y(i + 1) - y;
      double cross = fromX * toY - toX * fromY;
      if (Figure.isSame(cross, 0) && fromX * toX + fromY * toY <= 0) {
        return true;
      }
      if ((fromY <= 0) != (toY <= 0) && (cross > 0) == (toY > 0)) {
        winding += toY > 0 ? 1 : -1;
      }
    }
    return winding != 0;
  }
}
