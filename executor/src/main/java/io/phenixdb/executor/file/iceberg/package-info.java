/**
 * Apache Iceberg's description of a table, format version 2: which files hold its rows at one
 * moment. Bytes come out; nothing is stored here. Source: the format's own specification.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.iceberg;

import org.jspecify.annotations.NullMarked;
