/**
 * What a database costs at the prices that its operator sets: by schema and role, in the future,
 * and with other placements of its segments. Also its energy.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.cost;

import org.jspecify.annotations.NullMarked;
