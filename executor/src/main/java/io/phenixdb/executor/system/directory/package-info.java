/**
 * Indexes of the catalog by unqualified name, by schema and by OID. Scans of system tables use them
 * to produce only the rows that a query asks for.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.system.directory;

import org.jspecify.annotations.NullMarked;
