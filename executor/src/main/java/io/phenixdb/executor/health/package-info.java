/**
 * Statistical checks of stored vectors: drift, mixed models and near-duplicates.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.health;

import org.jspecify.annotations.NullMarked;
