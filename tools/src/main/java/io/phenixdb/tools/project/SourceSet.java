package io.phenixdb.tools.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The main or the test sources of a module, which are compiled together.
 *
 * @param name shown in messages
 * @param sourceRoots folders of Java sources; they need not exist
 * @param resourceRoots folders that are copied to the output unchanged; they need not exist
 * @param classPath includes {@code output}
 * @param options for {@code javac}
 */
public record SourceSet(
    String name,
    List<Path> sourceRoots,
    List<Path> resourceRoots,
    Path output,
    List<Path> classPath,
    List<String> options) {
  public SourceSet {
    sourceRoots = List.copyOf(sourceRoots);
    resourceRoots = List.copyOf(resourceRoots);
    classPath = List.copyOf(classPath);
    options = List.copyOf(options);
  }

  /** Whether this set is compiled against the classes of another one. */
  public boolean uses(SourceSet other) {
    return !output.equals(other.output) && classPath.contains(other.output);
  }

  /** The source files, by their path below the root without extension, such as {@code a/b/C}. */
  public Map<String, Path> sources() throws IOException {
    Map<String, Path> sources = new TreeMap<>();
    for (Path root : sourceRoots) {
      sources.putAll(filesBelow(root, ".java"));
    }
    return sources;
  }

  /** The class files, by their internal name, such as {@code a/b/C$D}. */
  public Map<String, Path> classes() throws IOException {
    return filesBelow(output, ".class");
  }

  /** The file of a class with this internal name. */
  public Path classFile(String className) {
    return output.resolve(className + ".class");
  }

  /** The files below a folder whose names end in a suffix, by their relative path without it. */
  public static Map<String, Path> filesBelow(Path root, String suffix) throws IOException {
    Map<String, Path> found = new TreeMap<>();
    if (Files.isDirectory(root)) {
      try (Stream<Path> files =
          Files.find(
              root,
              Integer.MAX_VALUE,
              (file, attributes) ->
                  !attributes.isDirectory() && file.toString().endsWith(suffix))) {
        files.forEach(file -> {
          String path = root.relativize(file).toString().replace('\\', '/');
          found.put(path.substring(0, path.length() - suffix.length()), file);
        });
      }
    }
    return found;
  }
}
