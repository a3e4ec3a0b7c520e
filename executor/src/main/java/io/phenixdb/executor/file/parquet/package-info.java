/**
 * Apache Parquet. Reading: {@code ParquetFormat} gives columns, types and rows. The package {@code
 * page} decodes flat fields, and a library reads the footer and nested fields. Writing: flat
 * columns and lists, plainly encoded, compressed with Zstandard. Source: the format's own
 * specification, parquet.thrift of Apache Parquet 2.
 *
 * <p>The format's own Java library needs Hadoop. Hardwood has no dependencies.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.parquet;

import org.jspecify.annotations.NullMarked;
