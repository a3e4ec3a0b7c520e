/**
 * What a migration needs from the database that it reads. Each product implements these interfaces
 * in a package below.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.source;

import org.jspecify.annotations.NullMarked;
