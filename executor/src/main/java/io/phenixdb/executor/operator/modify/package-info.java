/**
 * INSERT, UPDATE, DELETE and MERGE. Uses {@code operator} and storage's transactions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.modify;

import org.jspecify.annotations.NullMarked;
