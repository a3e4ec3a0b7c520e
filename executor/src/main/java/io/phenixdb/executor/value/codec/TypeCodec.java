package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is particular to one extended type: its input and output routines, its modifiers
 * and its conversions. Comparing, hashing, sorting and storing need none of this, because values
 * are {@link ExtendedValues}. Implementations are stateless.
 */
public interface TypeCodec {
  /** The codec of an extended type. */
  static TypeCodec of(DataType type) {
    return switch (Objects.requireNonNull(type.extension())) {
      case NUMERIC -> new NumericCodec();
      case INTERVAL -> new IntervalCodec();
      case ROW -> new RowCodec();
      case VECTOR, HALFVEC -> new VectorCodec();
      case SPARSEVEC -> new SparseVectorCodec();
      case VARBIT -> new BitStringCodec();
      case TSVECTOR, TSQUERY -> new TextSearchCodec();
      case CITEXT -> new CaselessTextCodec();
      case HSTORE -> new HstoreCodec();
      case INET, CIDR -> new NetworkCodec();
      case MACADDR -> new MacAddressCodec();
      case TIMETZ -> new ZonedTimeCodec();
      case INT4RANGE, INT8RANGE, NUMRANGE, DATERANGE, TSRANGE, TSTZRANGE -> new RangeCodec();
      case INT4MULTIRANGE,
          INT8MULTIRANGE,
          NUMMULTIRANGE,
          DATEMULTIRANGE,
          TSMULTIRANGE,
          TSTZMULTIRANGE ->
          new MultirangeCodec();
      case LTREE, LQUERY, LTXTQUERY -> new LtreeCodec();
      case REFCURSOR -> new CursorNameCodec();
      case PG_LSN -> new LogPositionCodec();
      case XML -> new XmlCodec();
      case MONEY -> new MoneyCodec();
      case POINT, LINE, LSEG, BOX, PATH, POLYGON, CIRCLE -> new GeometryCodec();
    };
  }

  /** The value of a text, fitted to the type; an error of class 22 for a text that is none. */
  byte[] parse(String text, DataType type, DatetimeInput datetimes);

  /** The text of a value. In PostgreSQL's notation, {@link #parse} reads it back without a loss. */
  String text(byte[] value, DataType type, TextOutput output);

  /** The text that a cast to a type of texts gives, or null where that is the usual text. */
  default @Nullable String castText(byte[] value, DataType to) {
    return null;
  }

  /** Applies the length, precision or other modifier of a type to a value of the same kind. */
  default byte[] fit(byte[] value, DataType type) {
    return value;
  }

  /**
   * The conversion between two kinds of types, of which one is this codec's. It maps values in
   * their layout. Conversions from and to text need none.
   *
   * @return null where there is no such conversion
   */
  default @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    return null;
  }

  /** The Java object of a value; by default its text. */
  default Object toJava(byte[] value, DataType type, ZoneId zone) {
    return text(value, type, TextOutput.standard(zone));
  }

  /** The value of a Java object other than a string, or null for an object of another class. */
  default byte @Nullable [] fromJava(Object value, DataType type) {
    return null;
  }

  /** Writes PostgreSQL's binary form of a value. */
  void send(byte[] value, DataType type, BinaryOutput out);

  /** Reads PostgreSQL's binary form, and returns a string or an object for {@link #fromJava}. */
  Object receive(DataType type, BinaryInput in);
}
