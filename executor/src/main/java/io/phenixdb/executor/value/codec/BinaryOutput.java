package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/** Receives the binary form of a value of PostgreSQL's protocol. Integers are big-endian. */
public interface BinaryOutput {
  /** Writes the low bytes of an integer. */
  BinaryOutput integer(long value, int lengthBytes);

  /** Writes bytes as they are. */
  BinaryOutput bytes(byte[] bytes);

  /** Writes a text in the client's encoding, without a length or terminator. */
  BinaryOutput text(String text);

  /** Writes the OID of a type. */
  BinaryOutput oid(DataType type);

  /** Writes the length of a value's binary form and then the form, or -1 for NULL. */
  BinaryOutput value(DataType type, @Nullable Object value);
}
