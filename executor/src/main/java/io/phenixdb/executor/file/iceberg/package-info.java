/**
 * Apache Iceberg's description of a table, format version 2: which files hold its rows at one
 * moment. Bytes come out; nothing is stored here. Source: the format's own specification.
 *
 * <p>A mirror is a derived copy that the database never reads, so a late or damaged one causes no
 * wrong answer. Keeping cold rows only as Parquet would lose row ids, tombstones and lookups by
 * key. Iceberg's own library would add 30 MB, so only tests use it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.iceberg;

import org.jspecify.annotations.NullMarked;
