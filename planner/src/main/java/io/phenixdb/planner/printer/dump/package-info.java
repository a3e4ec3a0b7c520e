/**
 * Writes a database as SQL. {@code DumpScript} is the script behind {@code sys.dump} and the
 * console's {@code .dump}; {@code PostgresSupplement} is what pg_dump would otherwise leave out.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.printer.dump;

import org.jspecify.annotations.NullMarked;
