/**
 * Files as tables in FROM, as calls of table functions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.file;

import org.jspecify.annotations.NullMarked;
