package io.phenixdb.tools.run;

import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.project.SourceSet;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Modules for tests, whose class path is that of this JVM. */
final class Modules {
  private Modules() {}

  static Module in(Path root, String name, boolean allTestsLong) {
    return in(root, name, name, allTestsLong);
  }

  static Module in(Path root, String name, String quickFolder, boolean allTestsLong) {
    Path folder = root.resolve(name);
    List<String> flags = List.of("-XX:TieredStopAtLevel=1");
    return new Module(
        name,
        folder,
        root.resolve(quickFolder),
        set(folder, "main"),
        set(folder, "test"),
        flags,
        flags,
        allTestsLong);
  }

  private static SourceSet set(Path folder, String name) {
    Path output = folder.resolve("target/" + name);
    List<Path> classPath = new ArrayList<>(List.of(output, folder.resolve("target/main")));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toAbsolutePath());
    }
    return new SourceSet(
        name, List.of(folder.resolve(name)), List.of(), output, classPath, List.of());
  }
}
