package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** pgvector's SPARSEVEC: {@code {1:0.5,3:2}/5}, with indexes from 1. */
final class SparseVectorCodec implements TypeCodec {
  private static final Pattern TEXT = Pattern.compile("\\s*\\{([^}]*)}\\s*/\\s*([+-]?\\d+)\\s*");
  private static final Pattern COMPONENT = Pattern.compile("\\s*([+-]?\\d+)\\s*:(.*)");

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    Matcher whole = TEXT.matcher(text);
    if (!whole.matches()) {
      throw Errors.badText(text, type);
    }
    SortedMap<Integer, Float> components = new TreeMap<>();
    for (String entry : whole.group(1).isBlank() ? new String[0] : whole.group(1).split(",", -1)) {
      Matcher parts = COMPONENT.matcher(entry);
      if (!parts.matches()) {
        throw Errors.badText(text, type);
      }
      if (components.put(clamped(parts.group(1)) - 1, VectorCodec.component(parts.group(2)))
          != null) {
        throw new DatabaseException(
            SqlState.DATA_EXCEPTION, "a sparse vector has the index " + parts.group(1) + " twice");
      }
    }
    int[] indexes = components.keySet().stream().mapToInt(Integer::intValue).toArray();
    float[] values = new float[indexes.length];
    int next = 0;
    for (float value : components.values()) {
      values[next++] = value;
    }
    return new SparseVector(clamped(whole.group(2)), indexes, values).encode(type);
  }

  private static int clamped(String digits) {
    return (int) Math.max(-1, Double.parseDouble(digits));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    SparseVector vector = SparseVector.decode(value);
    StringJoiner text = new StringJoiner(",", "{", "}/" + vector.dimension());
    for (int i = 0; i < vector.indexes().length; i++) {
      text.add(vector.indexes()[i] + 1 + ":" + PostgresNumbers.of(vector.components()[i]));
    }
    return text.toString();
  }

  @Override
  public byte[] fit(byte[] value, DataType type) {
    return SparseVector.decode(value).encode(type);
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    return new VectorCodec().conversion(from, to, datetimes);
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return new VectorCodec().fromJava(value, type);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    SparseVector vector = SparseVector.decode(value);
    out.integer(vector.dimension(), 4).integer(vector.indexes().length, 4).integer(0, 4);
    for (int index : vector.indexes()) {
      out.integer(index, 4);
    }
    for (float component : vector.components()) {
      out.integer(Float.floatToIntBits(component), 4);
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    StringJoiner text = new StringJoiner(",", "{", "}/" + in.integer(4));
    long count = in.integer(4);
    in.integer(4);
    List<Long> indexes = new ArrayList<>();
    while (indexes.size() < count) {
      indexes.add(in.integer(4) + 1);
    }
    indexes.forEach(index -> text.add(index + ":" + Float.intBitsToFloat((int) in.integer(4))));
    return text.toString();
  }
}
