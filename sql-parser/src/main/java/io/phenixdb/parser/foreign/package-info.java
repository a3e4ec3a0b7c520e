/**
 * Statements about foreign servers, user mappings and foreign tables (SQL/MED).
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.foreign;

import org.jspecify.annotations.NullMarked;
