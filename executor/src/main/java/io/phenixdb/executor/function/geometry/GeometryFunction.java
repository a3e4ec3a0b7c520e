package io.phenixdb.executor.function.geometry;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.BOX;
import static io.phenixdb.storage.column.type.DataType.CIRCLE;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.LINE;
import static io.phenixdb.storage.column.type.DataType.LSEG;
import static io.phenixdb.storage.column.type.DataType.PATH;
import static io.phenixdb.storage.column.type.DataType.POINT;
import static io.phenixdb.storage.column.type.DataType.POLYGON;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.geometry.Figure;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.FigureKey;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The constructors, measures and operators of the geometric types. */
public enum GeometryFunction implements ComputedFunction {
  MAKE_POINT(takes(DOUBLE, DOUBLE).gives(POINT).named("POINT")),
  MAKE_BOX(takes(POINT, POINT).gives(BOX).named("BOX")),
  MAKE_LSEG(takes(POINT, POINT).gives(LSEG).named("LSEG")),
  MAKE_LINE(takes(POINT, POINT).gives(LINE).named("LINE")),
  MAKE_CIRCLE(takes(POINT, DOUBLE).gives(CIRCLE).named("CIRCLE")),
  POLYGON_OF_BOX(takes(BOX).gives(POLYGON).named("POLYGON")),
  /** The circle through the corners. */
  CIRCLE_OF_BOX(takes(BOX).gives(CIRCLE).named("CIRCLE")),
  /** The subscript of a box or segment, from 0. */
  FIGURE_POINT(
      each(type -> takes(type, INTEGER).gives(POINT), BOX, LSEG)
          .nullable()
          .named("$POINT_COORDINATE")
          .hidden()),
  /** The subscript of a point, from 0. */
  POINT_COORDINATE(
      takes(POINT, INTEGER).gives(DOUBLE).nullable().named("$POINT_COORDINATE").hidden()),
  /** An assignment to that subscript. As in PostgreSQL, assigning NULL changes nothing. */
  WITH_COORDINATE(
      takes(POINT, INTEGER, DOUBLE)
          .gives(POINT)
          .nullable()
          .seesNulls()
          .named("ARRAY_SET")
          .hidden()),
  AREA(each(type -> takes(type).gives(DOUBLE), BOX, CIRCLE, PATH).nullable()),
  CENTER(
      each(type -> takes(type).gives(POINT), BOX, CIRCLE, LSEG, POLYGON).named("CENTER", "POINT")),
  CIRCLE_CENTER(takes(CIRCLE).gives(POINT).hidden()),
  FIGURE_LENGTH(each(type -> takes(type).gives(DOUBLE), LSEG, PATH).named("LENGTH")),
  NPOINTS(each(type -> takes(type).gives(INTEGER), PATH, POLYGON)),
  RADIUS(takes(CIRCLE).gives(DOUBLE)),
  FIGURE_ADD(each(type -> takes(type, POINT).gives(type), POINT, BOX, CIRCLE, PATH).named("+")),
  FIGURE_SUB(each(type -> takes(type, POINT).gives(type), POINT, BOX, CIRCLE, PATH).named("-")),
  FIGURE_DISTANCE(
      each(
              type -> takes(type, POINT).gives(DOUBLE).or(takes(type, CIRCLE).gives(DOUBLE)),
              POINT,
              CIRCLE)
          .or(takes(POLYGON, POINT).gives(DOUBLE))
          .named("<->")),
  FIGURE_CONTAINS(
      each(type -> takes(type, type).gives(BOOLEAN), BOX, CIRCLE)
          .or(each(type -> takes(type, POINT).gives(BOOLEAN), BOX, CIRCLE, POLYGON))
          .named("@>")),
  FIGURE_OVERLAPS(each(type -> takes(type, type).gives(BOOLEAN), BOX, CIRCLE).named("&&")),
  POLYGON_OVERLAPS(takes(POLYGON, POLYGON).gives(BOOLEAN).named("&&")),
  FIGURE_LEFT(position().named("<<")),
  FIGURE_RIGHT(position().named(">>")),
  /** The operator {@code <<|}. */
  FIGURE_BELOW(position().hidden()),
  /** The operator {@code |>>}. */
  FIGURE_ABOVE(position().hidden()),
  /** The operator {@code ~=}. */
  SAME_FIGURE(each(type -> takes(type, type).gives(BOOLEAN), POINT, BOX, CIRCLE));

  private final Declaration declaration;

  GeometryFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  private static Declaration each(Function<DataType, Declaration> overload, DataType... types) {
    return Arrays.stream(types).map(overload).reduce(Declaration::or).orElseThrow();
  }

  private static Declaration position() {
    return each(type -> takes(type, type).gives(BOOLEAN), POINT, BOX, CIRCLE, POLYGON);
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case MAKE_POINT, MAKE_BOX, MAKE_LSEG, MAKE_LINE, MAKE_CIRCLE ->
              (args, row) -> make(Objects.requireNonNull(type.extension()), args, row).encode();
          case POINT_COORDINATE ->
              (args, row) -> coordinate(figure(args, 0, row), args.intAt(1, row));
          case WITH_COORDINATE -> GeometryFunction::withCoordinate;
          case AREA -> unary(Plane::area);
          case CENTER, CIRCLE_CENTER -> unary(figure -> Plane.center(figure).encode());
          case FIGURE_LENGTH -> unary(Plane::length);
          case NPOINTS -> unary(Figure::points);
          case RADIUS -> unary(Figure::radius);
          case FIGURE_ADD -> binary((figure, by) -> Plane.moved(figure, by, 1).encode());
          case FIGURE_SUB -> binary((figure, by) -> Plane.moved(figure, by, -1).encode());
          case FIGURE_DISTANCE -> binary(Plane::distance);
          case FIGURE_CONTAINS -> binary(Plane::contains);
          case FIGURE_OVERLAPS ->
              (args, row) ->
                  FigureKey.of(args.type(0), args.value(0, row))
                      .overlaps(FigureKey.of(args.type(1), args.value(1, row)));
          case POLYGON_OF_BOX -> unary(box -> Plane.corners(box).encode());
          case CIRCLE_OF_BOX -> unary(box -> Plane.circumcircle(box).encode());
          case FIGURE_POINT -> (args, row) -> point(figure(args, 0, row), args.intAt(1, row));
          case POLYGON_OVERLAPS -> binary(Plane::overlaps);
          case FIGURE_LEFT -> binary((one, other) -> Plane.precedes(one, other, Plane.X));
          case FIGURE_RIGHT -> binary((one, other) -> Plane.precedes(other, one, Plane.X));
          case FIGURE_BELOW -> binary((one, other) -> Plane.precedes(one, other, Plane.Y));
          case FIGURE_ABOVE -> binary((one, other) -> Plane.precedes(other, one, Plane.Y));
          case SAME_FIGURE -> binary(Plane::isSame);
        };
    return function.appending();
  }

  private static BoxedFunction unary(Function<Figure, @Nullable Object> function) {
    return (args, row) -> function.apply(figure(args, 0, row));
  }

  private static BoxedFunction binary(BiFunction<Figure, Figure, Object> function) {
    return (args, row) -> function.apply(figure(args, 0, row), figure(args, 1, row));
  }

  private static Figure figure(Arguments args, int argument, int row) {
    return Figure.decode(
        args.bytes(argument),
        args.start(argument, row),
        args.end(argument, row),
        Objects.requireNonNull(args.type(argument).extension()));
  }

  private static @Nullable Double coordinate(Figure point, int axis) {
    return axis == 0 || axis == 1 ? point.numbers()[axis] : null;
  }

  private static byte @Nullable [] point(Figure figure, int index) {
    return index < 0 || index >= figure.points()
        ? null
        : Figure.of(ExtendedKind.POINT, figure.x(index), figure.y(index)).encode();
  }

  private static Figure make(ExtendedKind kind, Arguments args, int row) {
    double[] numbers = new double[4];
    int count = 0;
    for (int i = 0; i < 2; i++) {
      if (args.type(i).is(ExtendedKind.POINT)) {
        Figure point = figure(args, i, row);
        numbers[count++] = point.x(0);
        numbers[count++] = point.y(0);
      } else {
        numbers[count++] = args.doubleAt(i, row);
      }
    }
    Figure figure =
        kind == ExtendedKind.LINE
            ? Figure.line(numbers[0], numbers[1], numbers[2], numbers[3])
            : Figure.of(kind, Arrays.copyOf(numbers, count));
    if (figure == null) {
      throw Errors.invalidArgument("a line needs two distinct points");
    } else if (figure.radius() < 0) {
      throw Errors.invalidArgument("the radius of a circle cannot be negative");
    }
    return figure;
  }

  private static @Nullable Object withCoordinate(Arguments args, int row) {
    if (args.isNull(0, row) || args.isNull(2, row)) {
      return args.boxed(0, row);
    }
    Figure point = figure(args, 0, row);
    if (args.isNull(1, row) || coordinate(point, args.intAt(1, row)) == null) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR, "the subscript of a point must be 0 or 1");
    }
    double[] numbers = point.numbers().clone();
    numbers[args.intAt(1, row)] = args.doubleAt(2, row);
    return Figure.of(ExtendedKind.POINT, numbers).encode();
  }
}
