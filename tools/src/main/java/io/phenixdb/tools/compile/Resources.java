package io.phenixdb.tools.compile;

import io.phenixdb.tools.project.SourceSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;

/** Copies the new and changed resources of a set, and deletes the copies of removed ones. */
final class Resources {
  private Resources() {}

  static void copy(SourceSet set) throws IOException {
    Map<String, Path> resources = new TreeMap<>();
    for (Path root : set.resourceRoots()) {
      resources.putAll(SourceSet.filesBelow(root, ""));
    }
    for (Map.Entry<String, Path> resource : resources.entrySet()) {
      Path copy = set.output().resolve(resource.getKey());
      if (ClassIndex.modifiedMicros(resource.getValue()) > ClassIndex.modifiedMicros(copy)) {
        Files.createDirectories(copy.getParent());
        Files.copy(resource.getValue(), copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    // The output can also hold resources that only Maven knows, so ours are listed.
    Path list = set.output().resolveSibling(set.output().getFileName() + ".resources");
    if (Files.exists(list)) {
      for (String name : Files.readAllLines(list)) {
        if (!resources.containsKey(name)) {
          Files.deleteIfExists(set.output().resolve(name));
        }
      }
    }
    Files.write(list, resources.keySet());
  }
}
