/**
 * Tables that keep what was: FOR SYSTEM_TIME in FROM, periods and SYSTEM VERSIONING of CREATE TABLE
 * and ALTER TABLE, DELETE HISTORY.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.time;

import org.jspecify.annotations.NullMarked;
