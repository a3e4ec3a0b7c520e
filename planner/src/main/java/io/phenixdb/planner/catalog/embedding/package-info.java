/**
 * How texts become vectors: by a library beside the database that knows a model.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.embedding;

import org.jspecify.annotations.NullMarked;
