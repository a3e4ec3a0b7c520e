/**
 * Generates statements for the features that PostgreSQL lacks, and judges them by equivalent plain
 * SQL on PostgreSQL. It reaches the engine through JDBC alone.
 */
@NullMarked
package io.phenixdb.sqltests.plain;

import org.jspecify.annotations.NullMarked;
