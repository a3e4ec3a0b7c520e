/**
 * The PhenixDB database that a migration writes, through JDBC: bulk loads, changes, the change feed
 * and the migration's own state.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.destination;

import org.jspecify.annotations.NullMarked;
