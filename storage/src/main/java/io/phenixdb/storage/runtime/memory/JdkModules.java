package io.phenixdb.storage.runtime.memory;

/** The modules of a JDK that a runtime image may lack. */
public final class JdkModules {
  /** Whether the classes of {@code com.sun.management} can be loaded. */
  public static final boolean HAS_MANAGEMENT =
      ModuleLayer.boot().findModule("jdk.management").isPresent();

  /** Whether the classes of {@code jdk.jfr} can be loaded. */
  public static final boolean HAS_FLIGHT_RECORDER =
      ModuleLayer.boot().findModule("jdk.jfr").isPresent();

  private JdkModules() {}
}
