package io.phenixdb.storage.kernel;

import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Finds the module of the Vector API. Stateless.
 *
 * <p>A JVM that is started with an incubating module cannot use classes that were linked ahead of
 * time, and takes most of a second longer to its first row. The launcher therefore leaves the
 * module out and exports {@code jdk.internal.module} instead, by which it is loaded when it is
 * needed.
 *
 * <p>That package is no public interface, so this is done only on JDK 25, and not while classes are
 * being recorded.
 */
public final class VectorModule {
  private static final String NAME = "jdk.incubator.vector";

  private VectorModule() {}

  /** Whether its classes can be used from now on. */
  public static boolean load() {
    if (ModuleLayer.boot().findModule(NAME).isPresent()) {
      return true;
    }
    if (records(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
      return false;
    }
    try {
      Class.forName("jdk.internal.module.Modules")
          .getMethod("loadModule", String.class)
          .invoke(null, NAME);
      return true;
    } catch (ReflectiveOperationException e) {
      return false; // not exported to us, or a runtime without the module
    }
  }

  /** Whether a JVM records its classes: with those of a module that came later no cache is made. */
  static boolean records(List<String> flags) {
    return flags.stream()
        .anyMatch(
            flag -> flag.startsWith("-XX:AOTCacheOutput=") || flag.equals("-XX:AOTMode=record"));
  }
}
