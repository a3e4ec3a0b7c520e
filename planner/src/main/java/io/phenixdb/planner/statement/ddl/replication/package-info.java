/**
 * Plans the statements about publications and replica identities.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.replication;

import org.jspecify.annotations.NullMarked;
