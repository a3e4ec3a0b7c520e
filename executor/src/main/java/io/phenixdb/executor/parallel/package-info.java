/**
 * The threads that help statements, and those that work in the background. Uses nothing of the
 * executor.
 */
@NullMarked
package io.phenixdb.executor.parallel;

import org.jspecify.annotations.NullMarked;
