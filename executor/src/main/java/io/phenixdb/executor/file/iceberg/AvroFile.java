package io.phenixdb.executor.file.iceberg;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * An Avro file of records, which are written field by field in the order of the schema. Not
 * compressed. Confined to one thread.
 */
final class AvroFile {
  private static final byte[] MAGIC = {'O', 'b', 'j', 1};

  private final ByteWriter head = new ByteWriter(1 << 12);
  private final ByteWriter records = new ByteWriter(1 << 12);
  private int count;

  /**
   * A file without records.
   *
   * @param schema as JSON
   * @param properties what the file says of itself, beside the schema
   */
  AvroFile(String schema, Map<String, String> properties) {
    head.putBytes(MAGIC, 0, MAGIC.length);
    number(head, properties.size() + 1L);
    text(head, "avro.schema");
    text(head, schema);
    new TreeMap<>(properties)
        .forEach((name, value) -> {
          text(head, name);
          text(head, value);
        });
    number(head, 0);
  }

  private static void number(ByteWriter out, long value) {
    out.putVarLong((value << 1) ^ (value >> 63));
  }

  private static void text(ByteWriter out, String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    number(out, bytes.length);
    out.putBytes(bytes, 0, bytes.length);
  }

  /** A field of type int or long. */
  AvroFile number(long value) {
    number(records, value);
    return this;
  }

  /** A field that may be null, and is the second of its union: a number. */
  AvroFile present(long value) {
    return number(1).number(value);
  }

  /** A field of type string. */
  AvroFile text(String value) {
    text(records, value);
    return this;
  }

  /** A field of type bytes. */
  AvroFile bytes(byte[] value) {
    number(records, value.length);
    records.putBytes(value, 0, value.length);
    return this;
  }

  /** Ends a record. */
  void end() {
    count++;
  }

  /** The whole file. */
  byte[] finish() {
    byte[] block = records.toByteArray();
    UUID mark = UUID.nameUUIDFromBytes(block);
    ByteWriter out = new ByteWriter(head.size() + block.length + 64);
    out.putBytes(head.array(), 0, head.size());
    mark(out, mark);
    if (count > 0) {
      number(out, count);
      number(out, block.length);
      out.putBytes(block, 0, block.length);
      mark(out, mark);
    }
    return out.toByteArray();
  }

  /** Sixteen bytes that stand behind the head and each block. */
  private static void mark(ByteWriter out, UUID mark) {
    out.putLong(mark.getMostSignificantBits());
    out.putLong(mark.getLeastSignificantBits());
  }
}
