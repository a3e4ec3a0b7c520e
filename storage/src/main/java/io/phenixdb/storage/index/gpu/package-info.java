/**
 * An NVIDIA card as the {@link io.phenixdb.storage.index.vector.Accelerator} of vector indexes:
 * exact scans over copies of vectors that stay on the card, and the routing of vectors to their
 * leaves in builds. {@link io.phenixdb.storage.index.gpu.Gpu} is the way in. Uses {@code error} and
 * {@code vector}.
 *
 * <p>The driver's library is called through {@code java.lang.foreign}, and compiles the kernels of
 * {@code kernels.ptx} for its card. The card only rules out: what is left, the processor decides.
 *
 * <p>Copying a vector costs more than scanning it, so copies stay on the card. A search returns a
 * lower bound for each group of 64 vectors, which needs no shared memory or atomics and leaves
 * deletes, filters and ties to the processor. A build routes with the processor's beam width, and
 * hands near ties back, so the tree is the same. The context is private, so its faults do not
 * affect other libraries.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.gpu;

import org.jspecify.annotations.NullMarked;
