/**
 * The interfaces that derived indexes implement to follow the commits of their tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.engine.spi;

import org.jspecify.annotations.NullMarked;
