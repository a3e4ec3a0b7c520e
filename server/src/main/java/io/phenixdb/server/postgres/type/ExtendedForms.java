package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.BinaryInput;
import io.phenixdb.executor.value.codec.BinaryOutput;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.TypeCodec;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the codecs of the extended types to the protocol's messages. Stateless. */
final class ExtendedForms {
  private ExtendedForms() {}

  /** The binary form of an extended type. */
  static ValueForm binary(DataType type) {
    TypeCodec codec = TypeCodec.of(type);
    return (out, column, row) -> codec.send(((BytesColumn) column).get(row), type, new Output(out));
  }

  /** The binary form of DECIMAL. */
  static void decimal(ServerOutput out, ColumnVector column, int row) {
    NumericCodec.send(Decimals.get(column, row), new Output(out));
  }

  /** Reads the binary form of an extended type as a Java value that a statement takes. */
  static Object read(ClientMessage value, DataType type) {
    return TypeCodec.of(type).receive(type, new Input(value));
  }

  private record Output(ServerOutput out) implements BinaryOutput {
    @Override
    public BinaryOutput integer(long value, int lengthBytes) {
      for (int i = lengthBytes - 1; i >= 0; i--) {
        out.int8((int) (value >> Byte.SIZE * i));
      }
      return this;
    }

    @Override
    public BinaryOutput bytes(byte[] bytes) {
      out.bytes(bytes, 0, bytes.length);
      return this;
    }

    @Override
    public BinaryOutput text(String text) {
      out.text(text);
      return this;
    }

    @Override
    public BinaryOutput oid(DataType type) {
      return integer(PostgresType.oid(type), Integer.BYTES);
    }

    @Override
    public BinaryOutput value(DataType type, @Nullable Object value) {
      BinaryForms.of(type).writeValue(out, BoxedValues.repeat(type, value, 1), 0);
      return this;
    }
  }

  private record Input(ClientMessage in) implements BinaryInput {
    @Override
    public long integer(int lengthBytes) {
      return new BigInteger(in.bytes(lengthBytes)).longValue();
    }

    @Override
    public byte[] bytes(int count) {
      return in.bytes(count);
    }

    @Override
    public String text(int lengthBytes) {
      return in.text(lengthBytes);
    }

    @Override
    public int remaining() {
      return in.remaining();
    }

    @Override
    public @Nullable String valueText(long oid) {
      int length = in.int32();
      return length < 0 ? null : textOf(ParameterValue.ofBinary(in.part(length), (int) oid));
    }

    @Override
    public @Nullable String fieldText(long oid, DataType type) {
      if (oid < ObjectIds.FIRST_OWN) {
        return valueText(oid);
      }
      int length = in.int32();
      return length < 0 ? null : textOf(ParameterValue.ofBinary(in.part(length), type));
    }

    private static @Nullable String textOf(@Nullable Object value) {
      return switch (value) {
        case null -> null;
        case byte[] bytes -> ValueText.standard(DataType.VARBINARY, bytes, ZoneOffset.UTC);
        case Object[] elements ->
            Arrays.stream(elements)
                .map(Input::elementText)
                .collect(Collectors.joining(",", "{", "}"));
        case Duration _, Period _ -> value.toString();
        default ->
            new String(
                (byte[])
                    Objects.requireNonNull(
                        new JavaValues(ZoneOffset.UTC).toLayout(value, DataType.VARCHAR)),
                StandardCharsets.UTF_8);
      };
    }

    private static String elementText(@Nullable Object element) {
      String text = textOf(element);
      return text == null ? "NULL" : element instanceof Object[] ? text : ValueText.quoted(text);
    }
  }
}
