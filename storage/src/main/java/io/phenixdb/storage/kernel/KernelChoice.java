package io.phenixdb.storage.kernel;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choice of kernels, made when this class is loaded and said once in the log. */
final class KernelChoice {
  static final VectorKernels SCALAR = new ScalarKernels();
  private static final boolean HAS_VECTOR_API = VectorModule.load();
  private static final boolean HAS_C2 = hasOptimizingCompiler();
  static final VectorKernels BEST = choose();
  static final NibbleKernels NIBBLES = BEST.equals(SCALAR) ? NibbleKernels.scalar() : loadNibbles();

  private KernelChoice() {}

  private static VectorKernels choose() {
    Logger logger = LoggerFactory.getLogger(VectorKernels.class);
    if (!HAS_VECTOR_API) {
      logger.warn(
          "Vector search and filters compute without SIMD and are several times slower: start Java with"
              + " --add-modules jdk.incubator.vector");
      return SCALAR;
    }
    if (!hasFusedMultiplyAdd()) {
      logger.warn(
          "Vector search computes without SIMD and is several times slower: the processor has no"
              + " fused multiply-add (FMA), or a virtual machine hides it");
      return SCALAR;
    }
    VectorKernels kernels = HAS_C2 ? load() : SCALAR;
    logger.info("Vector kernels: {}", kernels.description());
    return kernels;
  }

  /** Without the instruction the JDK computes it with BigDecimal, a thousand times slower. */
  private static boolean hasFusedMultiplyAdd() {
    return Boolean.parseBoolean(option("UseFMA", "true"));
  }

  /** Only C2 turns the Vector API into instructions; without it, each operation allocates. */
  private static boolean hasOptimizingCompiler() {
    return option("TieredStopAtLevel", "4").equals("4")
        || option("TieredCompilation", "true").equals("false");
  }

  /** The value of a HotSpot option, or the usual one if this JVM does not tell. */
  private static String option(String name, String usual) {
    try {
      HotSpotDiagnosticMXBean jvm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return jvm == null ? usual : jvm.getVMOption(name).getValue();
    } catch (IllegalArgumentException | LinkageError e) {
      return usual;
    }
  }

  /** Kept apart so that the class over the Vector API is linked only when the module is there. */
  private static VectorKernels load() {
    return new SimdKernels();
  }

  private static NibbleKernels loadNibbles() {
    return SimdNibbleKernels.isSupported() ? new SimdNibbleKernels() : NibbleKernels.scalar();
  }

  /** The fastest loops over longs. */
  static LongKernels longs() {
    return HAS_VECTOR_API && HAS_C2 ? loadLongs() : ScalarLongKernels.INSTANCE;
  }

  private static LongKernels loadLongs() {
    return new SimdLongKernels();
  }
}
