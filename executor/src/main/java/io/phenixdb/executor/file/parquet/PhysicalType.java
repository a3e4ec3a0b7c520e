package io.phenixdb.executor.file.parquet;

/** A physical type of Parquet; the ordinal is its number in the format. */
enum PhysicalType {
  BOOLEAN,
  INT32,
  INT64,
  INT96,
  FLOAT,
  DOUBLE,
  BYTE_ARRAY,
  FIXED_LEN_BYTE_ARRAY
}
