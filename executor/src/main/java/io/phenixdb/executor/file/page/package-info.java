/**
 * The pages of Parquet files: headers, checksums, compression and the encodings of flat columns.
 * Bytes of a column chunk enter, and vectors of values as the file stores them leave. Source:
 * parquet.thrift and Encodings.md of Apache Parquet 2.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.page;

import org.jspecify.annotations.NullMarked;
