package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/** The binary form of a value of PostgreSQL's protocol. Reading past its end is an error. */
public interface BinaryInput {
  /** Reads a signed big-endian integer. */
  long integer(int lengthBytes);

  /** Reads bytes as they are. */
  byte[] bytes(int count);

  /** Reads a text in the client's encoding. */
  String text(int lengthBytes);

  /** The bytes that are left. */
  int remaining();

  /** Reads a length and a value of the type with an OID, and returns its text, or null for NULL. */
  @Nullable String valueText(long oid);

  /** 22P03 for a binary form that is no value. */
  static DatabaseException malformed(DataType type, String reason) {
    return new DatabaseException(
        SqlState.INVALID_BINARY_REPRESENTATION, "the binary form of " + type + " " + reason);
  }

  /** The same for a field of a row, which may be of a type that users have defined. */
  @Nullable String fieldText(long oid, DataType type);
}
