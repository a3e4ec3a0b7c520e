package io.phenixdb.tools.project;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The modules of a checkout.
 *
 * <p>Maven's profile {@code describe} writes one file for each module into {@value #DESCRIPTIONS},
 * with a line {@code key=value} for each of its folders, class paths and flags. The launcher runs
 * that profile whenever a POM has changed.
 */
public record Project(Path root, List<Module> modules) {
  private static final String DESCRIPTIONS = ".phenix/modules";

  public Project {
    modules = List.copyOf(modules);
  }

  /** Reads the descriptions of the checkout in a folder. */
  public static Project read(Path folder) throws IOException {
    Path root = folder.toRealPath();
    List<Module> modules = new ArrayList<>();
    for (Path file : SourceSet.filesBelow(root.resolve(DESCRIPTIONS), ".txt").values()) {
      modules.add(Description.read(file).module(root));
    }
    modules.sort(Comparator.comparing(Module::name));
    return new Project(root, modules);
  }

  /** The main and test sources of all modules. */
  public List<SourceSet> sourceSets() {
    return modules.stream().flatMap(module -> Stream.of(module.main(), module.test())).toList();
  }

  /** The modules in some folders and below them, or all modules if there is no folder. */
  public List<Module> modulesIn(List<String> folders) {
    Set<Module> found = new LinkedHashSet<>();
    for (String folder : folders.isEmpty() ? List.of(".") : folders) {
      Path wanted = root.resolve(folder).normalize();
      List<Module> below =
          modules.stream().filter(each -> each.folder().startsWith(wanted)).toList();
      if (below.isEmpty()) {
        throw new IllegalArgumentException(
            "there is no module '"
                + folder
                + "': name its folder, such as storage or integrations/s3");
      }
      found.addAll(below);
    }
    return List.copyOf(found);
  }

  private record Description(Map<String, String> values) {
    static Description read(Path file) throws IOException {
      Map<String, String> values = new HashMap<>();
      for (String line : Files.readAllLines(file)) {
        String[] parts = line.strip().split("=", 2);
        if (parts.length == 2) {
          values.put(parts[0], parts[1]);
        }
      }
      return new Description(values);
    }

    Module module(Path root) throws IOException {
      Path folder = Path.of(value("folder")).toRealPath();
      String name = root.relativize(folder).toString().replace('\\', '/');
      // Only Maven filters resources. The launcher runs it when such a resource has changed.
      boolean filtered = Boolean.parseBoolean(value("main.resources.filtered"));
      SourceSet main =
          new SourceSet(
              name,
              paths("main.sources"),
              filtered ? List.of() : paths("main.resources"),
              folder.resolve("target/classes"),
              paths("main.classpath"),
              words("main.options"));
      SourceSet test =
          new SourceSet(
              name + " tests",
              paths("test.sources"),
              paths("test.resources"),
              folder.resolve("target/test-classes"),
              paths("test.classpath"),
              words("test.options"));
      boolean allLong = Boolean.parseBoolean(value("test.all.long"));
      Path quickFolder = folder.resolve(value("quick.folder")).normalize();
      return new Module(
          name,
          folder,
          quickFolder,
          main,
          test,
          words("quick.flags"),
          words("long.flags"),
          allLong);
    }

    private String value(String key) {
      return Objects.requireNonNull(values.get(key), key);
    }

    /** Maven leaves the folders of resources relative to their module. */
    private List<Path> paths(String key) {
      return Stream.of(value(key).split(File.pathSeparator))
          .map(path -> Path.of(value("folder")).resolve(path).normalize())
          .toList();
    }

    private List<String> words(String key) {
      return List.of(value(key).strip().split("\\s+"));
    }
  }
}
