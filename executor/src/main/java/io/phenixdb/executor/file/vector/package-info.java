/**
 * Files of vectors: NumPy's arrays, the vecs files of benchmarks, and words with their vectors.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.vector;

import org.jspecify.annotations.NullMarked;
