/**
 * The changes of a table as rows: reads the change feed through the engine's journal and tells
 * inserts, updates and deletes apart by the primary key.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.changes;

import org.jspecify.annotations.NullMarked;
