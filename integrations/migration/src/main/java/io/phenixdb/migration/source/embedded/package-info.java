/**
 * SQLite and H2 as sources. They have no change log, so they are copied and verified only.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.source.embedded;

import org.jspecify.annotations.NullMarked;
