/**
 * Window functions: rows are sorted by partition and order, each call makes one column. Enter: an
 * input's batches; leave: the same rows with the calls' columns. Frames are those of ISO/IEC
 * 9075-2.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.window;

import org.jspecify.annotations.NullMarked;
