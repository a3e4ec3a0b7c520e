package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.geometry.Figure;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The geometric types. A text is a list of numbers in the brackets that its type allows. */
final class GeometryCodec implements TypeCodec {
  private static final Pattern NUMBER = Pattern.compile("[^\\s,(){}<>\\[\\]]+");

  /** The points of a text in which each number is an n. */
  private static final String POINTS = "(?:\\(n,n\\)|n,n)(?:,(?:\\(n,n\\)|n,n))*+";

  private static final Pattern CLOSED = Pattern.compile(POINTS + "|\\(" + POINTS + "\\)");
  private static final Pattern OPEN = Pattern.compile("\\[" + POINTS + "]");
  private static final Set<String> CIRCLES =
      Set.of("<(n,n),n>", "<n,n,n>", "((n,n),n)", "(n,n),n", "n,n,n");

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    double[] numbers =
        NUMBER
            .matcher(text)
            .results()
            .mapToDouble(
                number -> (Double) CastText.parse(number.group(), DataType.DOUBLE, ZoneOffset.UTC))
            .toArray();
    String shape = NUMBER.matcher(text).replaceAll("n").replaceAll("\\s", "");
    Figure figure = figure(kind(type), shape, numbers);
    if (figure == null) {
      throw Errors.badText(text, type);
    }
    return figure.encode();
  }

  private static @Nullable Figure figure(ExtendedKind kind, String shape, double[] numbers) {
    boolean open = OPEN.matcher(shape).matches();
    boolean closed = CLOSED.matcher(shape).matches();
    boolean twoPoints = (open || closed) && numbers.length == 4;
    if (kind == ExtendedKind.LINE && twoPoints) {
      return Figure.line(numbers[0], numbers[1], numbers[2], numbers[3]);
    }
    boolean valid =
        switch (kind) {
          case POINT -> closed && numbers.length == 2;
          case LINE ->
              shape.equals("{n,n,n}")
                  && !(Figure.isSame(numbers[0], 0) && Figure.isSame(numbers[1], 0));
          case LSEG -> twoPoints;
          case BOX -> twoPoints && closed;
          case PATH -> open || closed;
          case CIRCLE -> CIRCLES.contains(shape) && !(numbers[2] < 0);
          default -> closed;
        };
    return valid ? Figure.of(kind, numbers).opened(open && kind == ExtendedKind.PATH) : null;
  }

  private static ExtendedKind kind(DataType type) {
    return Objects.requireNonNull(type.extension());
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return text(Figure.decode(value, kind(type)));
  }

  private static String text(Figure figure) {
    String points =
        IntStream.range(0, figure.points())
            .mapToObj(i -> "(" + list(figure.x(i), figure.y(i)) + ")")
            .collect(Collectors.joining(","));
    return switch (figure.kind()) {
      case POINT, BOX -> points;
      case LINE -> "{" + list(figure.numbers()) + "}";
      case CIRCLE -> "<" + points + "," + list(figure.radius()) + ">";
      case LSEG -> "[" + points + "]";
      default -> figure.isOpen() ? "[" + points + "]" : "(" + points + ")";
    };
  }

  private static String list(double... numbers) {
    return Arrays.stream(numbers).mapToObj(PostgresNumbers::of).collect(Collectors.joining(","));
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    Figure figure = Figure.decode(value, kind(type));
    if (type.is(ExtendedKind.PATH)) {
      out.integer(figure.isOpen() ? 0 : 1, 1);
    }
    if (type.is(ExtendedKind.PATH) || type.is(ExtendedKind.POLYGON)) {
      out.integer(figure.points(), Integer.BYTES);
    }
    for (double number : figure.numbers()) {
      out.integer(Double.doubleToLongBits(number), Double.BYTES);
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    boolean open = type.is(ExtendedKind.PATH) && in.integer(1) == 0;
    long count =
        switch (kind(type)) {
          case POINT -> 2;
          case LINE, CIRCLE -> 3;
          case LSEG, BOX -> 4;
          default -> 2 * in.integer(Integer.BYTES);
        };
    if (count <= 0 || count * Double.BYTES != in.remaining()) {
      throw BinaryInput.malformed(type, "has the wrong number of coordinates");
    }
    double[] numbers = new double[(int) count];
    Arrays.setAll(numbers, _ -> Double.longBitsToDouble(in.integer(Double.BYTES)));
    return text(Figure.of(kind(type), numbers).opened(open));
  }
}
