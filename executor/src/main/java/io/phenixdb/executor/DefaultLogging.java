package io.phenixdb.executor;

import java.util.ServiceLoader;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The JDK's own logging for programs that have chosen none. Without a choice SLF4J prints a
 * complaint and drops what the database has to say. The embedded engine's artifact brings the
 * provider, but no entry by which SLF4J would find it and take it for the program's choice.
 */
final class DefaultLogging {
  private static final String PROVIDER = "slf4j.provider";
  private static final String VERBOSITY = "slf4j.internal.verbosity";

  private DefaultLogging() {}

  /** Has an effect before the first logger is made. */
  static void choose() {
    String provider = "org.slf4j.jul.JULServiceProvider";
    ClassLoader loader = LoggerFactory.class.getClassLoader();
    if (System.getProperty(PROVIDER) != null
        || !exists("org.slf4j.spi.SLF4JServiceProvider", loader) // SLF4J 1.7 has no providers.
        || ServiceLoader.load(SLF4JServiceProvider.class, loader).stream().findAny().isPresent()
        || !exists(provider, loader)) {
      return;
    }
    String verbosity = System.getProperty(VERBOSITY);
    System.setProperty(PROVIDER, provider);
    System.setProperty(VERBOSITY, "WARN");
    try {
      var unused = LoggerFactory.getILoggerFactory();
    } finally {
      System.clearProperty(PROVIDER);
      if (verbosity == null) {
        System.clearProperty(VERBOSITY);
      } else {
        System.setProperty(VERBOSITY, verbosity);
      }
    }
  }

  private static boolean exists(String provider, ClassLoader loader) {
    try {
      return Class.forName(provider, false, loader) != null;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
