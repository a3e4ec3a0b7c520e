package io.phenixdb.storage.shard.wire;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.protocol.WireNames;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The codecs of numbers, texts, enums and arrays of numbers. Stateless. */
final class ScalarCodecs {
  private ScalarCodecs() {}

  /** The codec of a type, or null if it is not one of these. */
  static @Nullable Codec of(Class<?> type) {
    if (type.isEnum()) {
      return ofEnum(type);
    }
    return switch (type.getTypeName()) {
      case "boolean", "java.lang.Boolean" ->
          codec(Boolean.class, (out, flag) -> out.putByte(flag ? 1 : 0), in -> in.getByte() != 0);
      case "int", "java.lang.Integer" ->
          codec(Integer.class, ByteWriter::putInt, ByteReader::getInt);
      case "long", "java.lang.Long" -> codec(Long.class, ByteWriter::putLong, ByteReader::getLong);
      case "double", "java.lang.Double" ->
          codec(
              Double.class,
              (out, number) -> out.putLong(Double.doubleToRawLongBits(number)),
              in -> Double.longBitsToDouble(in.getLong()));
      case "java.lang.String" -> codec(String.class, ByteWriter::putString, ByteReader::getString);
      case "byte[]" ->
          array(
              byte[].class,
              (out, values) -> out.putBytes(values, 0, values.length),
              in -> in.getBytes(in.getCount(1)));
      case "int[]" ->
          array(
              int[].class,
              (out, values) -> Arrays.stream(values).forEach(out::putInt),
              in -> IntStream.range(0, in.getCount(4)).map(_ -> in.getInt()).toArray());
      case "long[]" ->
          array(
              long[].class,
              (out, values) -> out.putLongs(values, 0, values.length),
              in -> in.getLongs(in.getCount(8)));
      case "float[]" ->
          array(
              float[].class,
              (out, values) -> out.putFloats(values, 0, values.length),
              in -> in.getFloats(in.getCount(4)));
      case "double[]" ->
          array(
              double[].class,
              (out, values) -> out.putDoubles(values, 0, values.length),
              in -> in.getDoubles(in.getCount(8)));
      default -> null;
    };
  }

  private static Codec ofEnum(Class<?> type) {
    Map<String, Object> constants = new HashMap<>();
    List<byte[]> tags = new ArrayList<>();
    for (Object constant : type.getEnumConstants()) {
      String tag = WireNames.of((Enum<?>) constant);
      constants.put(tag, constant);
      tags.add(tag.getBytes(StandardCharsets.UTF_8));
    }
    return codec(
        Object.class,
        (out, constant) -> out.putSizedBytes(tags.get(((Enum<?>) constant).ordinal())),
        in -> {
          String name = in.getString();
          Object constant = constants.get(name);
          if (constant == null) {
            throw in.corrupt("the unknown " + type.getSimpleName() + " " + name);
          }
          return constant;
        });
  }

  private static <T> Codec array(
      Class<T> type, BiConsumer<ByteWriter, T> elements, Function<ByteReader, T> reader) {
    return codec(
        type,
        (out, values) -> {
          out.putVarLong(Array.getLength(values));
          elements.accept(out, values);
        },
        reader);
  }

  private static <T> Codec codec(
      Class<T> type, BiConsumer<ByteWriter, T> writer, Function<ByteReader, T> reader) {
    return new Codec() {
      @Override
      public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
        writer.accept(out, type.cast(value));
      }

      @Override
      public Object read(ByteReader in, Catalog catalog) {
        return reader.apply(in);
      }
    };
  }
}
