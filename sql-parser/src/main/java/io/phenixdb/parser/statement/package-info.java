/**
 * Statements about transactions, sessions and the database itself: BEGIN to RELEASE, SET, SHOW,
 * DESCRIBE, EXPLAIN, CHECKPOINT, BACKUP. {@link io.phenixdb.parser.statement.ExplainStatement}
 * carries the explained statement's tree.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.statement;

import org.jspecify.annotations.NullMarked;
