package io.phenixdb.tools.project;

import java.nio.file.Path;
import java.util.List;

/**
 * A Maven module with Java sources.
 *
 * @param name its folder relative to the checkout, such as {@code integrations/s3}
 * @param folder the working directory of its long tests
 * @param quickFolder the working directory of its quick tests
 * @param quickFlags JVM flags of its quick tests
 * @param longFlags JVM flags of its long tests
 * @param allTestsLong whether its tests are long without being tagged
 */
public record Module(
    String name,
    Path folder,
    Path quickFolder,
    SourceSet main,
    SourceSet test,
    List<String> quickFlags,
    List<String> longFlags,
    boolean allTestsLong) {
  public Module {
    quickFlags = List.copyOf(quickFlags);
    longFlags = List.copyOf(longFlags);
  }
}
