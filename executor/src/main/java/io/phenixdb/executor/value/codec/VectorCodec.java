package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.VectorValues;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Vectors whose type has no dimension. The key has the components, each as an ordered int. */
public final class VectorCodec implements TypeCodec {
  /** The largest finite number of half precision. */
  private static final float HALF_MAX = 65_504;

  /** The components in a row of a column of vectors with or without a dimension. */
  public static float[] get(ColumnVector column, int row) {
    return column instanceof VectorColumn vectors
        ? vectors.get(row)
        : components(((BytesColumn) column).get(row));
  }

  private static float[] components(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    float[] components = new float[value.length / Float.BYTES];
    for (int i = 0; i < components.length; i++) {
      int ordered = in.getInt();
      components[i] = Float.intBitsToFloat(ordered < 0 ? ordered ^ Integer.MIN_VALUE : ~ordered);
    }
    return components;
  }

  /** An int whose unsigned order is that of finite floats. */
  static int ordered(float component) {
    int bits = Float.floatToIntBits(component + 0f);
    return bits < 0 ? ~bits : bits ^ Integer.MIN_VALUE;
  }

  /** The components of a value of any type that converts to a vector. */
  static float[] components(Object value, DataType type) {
    DataType element = type.component();
    if (element == null) {
      return value instanceof float[] floats
          ? floats
          : type.is(ExtendedKind.SPARSEVEC)
              ? SparseVector.decode((byte[]) value).dense()
              : components((byte[]) value);
    }
    @Nullable Object[] elements = (Object[]) value;
    float[] components = new float[elements.length];
    for (int i = 0; i < components.length; i++) {
      Number number =
          switch (elements[i]) {
            case null ->
                throw new DatabaseException(
                    SqlState.NULL_VALUE_NOT_ALLOWED, "a vector cannot have a NULL component");
            case Double floating -> floating;
            case byte[] bytes when element.extension() != null -> Numerics.decode(bytes);
            case Object exact -> Decimals.of(exact, element);
          };
      components[i] = number.floatValue();
    }
    return components;
  }

  /** Whether the values of a type are lists of numbers. */
  static boolean hasComponents(DataType type) {
    DataType element = type.component();
    return element != null
        ? element.isNumeric()
        : type.kind() == TypeKind.VECTOR
            || type.is(ExtendedKind.VECTOR)
            || type.is(ExtendedKind.HALFVEC)
            || type.is(ExtendedKind.SPARSEVEC);
  }

  /** Components in the layout of any type of vectors; 22000 or 22003 if they do not fit. */
  public static Object box(float[] components, DataType type) {
    if (type.is(ExtendedKind.SPARSEVEC)) {
      return SparseVector.of(components).encode(type);
    } else if (type.kind() == TypeKind.VECTOR) {
      requireDimension(components.length, type);
      float[] fitted = new float[components.length];
      for (int i = 0; i < fitted.length; i++) {
        fitted[i] = VectorValues.component(components[i], type);
      }
      return fitted;
    }
    requireDimension(components.length, 1, DataType.MAX_VECTOR_DIMENSION);
    ByteBuffer key = ByteBuffer.allocate(components.length * Float.BYTES);
    for (float component : components) {
      float fitted = finite(component);
      if (type.is(ExtendedKind.HALFVEC)) {
        fitted = Float.float16ToFloat(Float.floatToFloat16(component));
        if (Math.abs(fitted) > HALF_MAX) {
          throw Errors.outOfRange(component, type);
        }
      }
      key.putInt(ordered(fitted));
    }
    return ExtendedValues.of(key.array());
  }

  static float finite(float component) {
    if (!Float.isFinite(component)) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION, "vector component " + component + " is not finite");
    }
    return component;
  }

  /** Raises 22000 unless a type has no dimension or this one. */
  static void requireDimension(int dimension, DataType type) {
    if (type.precision() != DataType.UNBOUNDED && type.precision() != dimension) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vector has " + dimension + " dimensions, " + type.precision() + " are needed");
    }
  }

  /** Raises 22000 for too few dimensions and 54000 for too many. */
  static void requireDimension(long dimension, int least, int most) {
    if (dimension < least || dimension > most) {
      throw new DatabaseException(
          dimension < least ? SqlState.DATA_EXCEPTION : SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a vector has " + least + " to " + most + " dimensions, not " + dimension);
    }
  }

  /** A component from its text; 22P02 or 22003. */
  static float component(String text) {
    return (float) (double) (Double) CastText.parse(text, DataType.REAL, ZoneOffset.UTC);
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String trimmed = text.strip();
    if (!trimmed.startsWith("[") || !trimmed.endsWith("]")) {
      throw Errors.badText(text, type);
    }
    String body = trimmed.substring(1, trimmed.length() - 1);
    String[] parts = body.isBlank() ? new String[0] : body.split(",", -1);
    float[] components = new float[parts.length];
    for (int i = 0; i < parts.length; i++) {
      components[i] = component(parts[i]);
    }
    return (byte[]) box(components, type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return ValueText.vector(components(value), false, output.isPostgres());
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    DataType element = to.component();
    if (!hasComponents(from)
        || !hasComponents(to)
        || (element != null && element.layout() != Layout.DOUBLE)) {
      return null;
    }
    return value -> {
      float[] components = components(value, from);
      return element == null
          ? box(components, to)
          : IntStream.range(0, components.length).mapToObj(i -> (double) components[i]).toArray();
    };
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return value instanceof float[] components ? (byte[]) box(components, type) : null;
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    float[] components = components(value);
    out.integer(components.length, 2).integer(0, 2);
    for (float component : components) {
      if (type.is(ExtendedKind.HALFVEC)) {
        out.integer(Float.floatToFloat16(component), 2);
      } else {
        out.integer(Float.floatToIntBits(component), 4);
      }
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    float[] components = new float[(int) in.integer(2) & 0xffff];
    in.integer(2);
    for (int i = 0; i < components.length; i++) {
      components[i] =
          type.is(ExtendedKind.HALFVEC)
              ? Float.float16ToFloat((short) in.integer(2))
              : Float.intBitsToFloat((int) in.integer(4));
    }
    return components;
  }
}
