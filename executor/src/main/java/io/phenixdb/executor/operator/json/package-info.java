/**
 * Reading paths of JSONB documents from the columns in which segments keep them. Uses {@code
 * expression} and {@code function}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.json;

import org.jspecify.annotations.NullMarked;
