/**
 * MySQL and MariaDB as sources: their catalog, consistent snapshots, and the binary log.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.source.mysql;

import org.jspecify.annotations.NullMarked;
