/**
 * Reports and statistics that the engine returns. Plain data, and a progress callback.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.engine.report;

import org.jspecify.annotations.NullMarked;
