/**
 * Locks of rows and tables, for which writers wait in line. They keep writers apart while their
 * transactions are open; whether a transaction may commit is decided by {@code transaction} all the
 * same, so that a lock that was not waited for costs a conflict and never a wrong result.
 *
 * <p>Uses {@code engine}'s names for strengths and waiting.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.transaction.lock;

import org.jspecify.annotations.NullMarked;
