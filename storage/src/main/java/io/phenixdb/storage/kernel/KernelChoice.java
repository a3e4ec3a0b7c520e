package io.phenixdb.storage.kernel;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choice of kernels, made when this class is loaded and said once in the log. */
final class KernelChoice {
  static final VectorKernels SCALAR = new ScalarKernels();
  static final VectorKernels BEST = choose();

  private KernelChoice() {}

  private static VectorKernels choose() {
    Logger logger = LoggerFactory.getLogger(VectorKernels.class);
    if (!VectorModule.load()) {
      logger.warn(
          "Vector search and filters compute without SIMD and are several times slower: start Java with"
              + " --add-modules jdk.incubator.vector");
      return SCALAR;
    }
    VectorKernels kernels = load();
    logger.info("Vector kernels: {}", kernels.description());
    return kernels;
  }

  /** Kept apart so that the class over the Vector API is linked only when the module is there. */
  private static VectorKernels load() {
    return new SimdKernels();
  }

  /** The loops over longs that go with {@link #BEST}. */
  static LongKernels longs() {
    return BEST == SCALAR ? ScalarLongKernels.INSTANCE : loadLongs();
  }

  private static LongKernels loadLongs() {
    return new SimdLongKernels();
  }
}
