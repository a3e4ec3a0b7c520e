/**
 * The threads that help statements, and those that work in the background. Uses nothing of the
 * executor.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.parallel;

import org.jspecify.annotations.NullMarked;
