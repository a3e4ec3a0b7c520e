package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.column.type.DataType;

/** What a protocol sends as a value, and the type of a column that is created for it. */
public enum ValueKind {
  TAG("a tag", "TEXT", DataType.VARCHAR),
  STRING("a string", "TEXT", DataType.VARCHAR),
  FLOAT("a float", "DOUBLE PRECISION", DataType.DOUBLE),
  INTEGER("an integer", "BIGINT", DataType.BIGINT),
  UNSIGNED("an unsigned integer", "DECIMAL(20, 0)", DataType.decimal(20, 0)),
  BOOLEAN("a boolean", "BOOLEAN", DataType.BOOLEAN),
  JSON("a JSON object", "JSONB", DataType.JSONB),
  TIME("a timestamp", "TIMESTAMP WITH TIME ZONE", DataType.TIMESTAMP_TZ),
  NANOS("a number of nanoseconds", "SMALLINT", DataType.SMALLINT),
  SERIES("the identifier of a series", "UUID", DataType.UUID);

  private final String words;
  private final String sqlType;

  @SuppressWarnings("ImmutableEnumChecker") // A DataType is immutable.
  private final DataType type;

  ValueKind(String words, String sqlType, DataType type) {
    this.words = words;
    this.sqlType = sqlType;
    this.type = type;
  }

  String words() {
    return words;
  }

  String sqlType() {
    return sqlType;
  }

  DataType type() {
    return type;
  }
}
