package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.log.manifest.ManifestFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoiningTest {
  @TempDir Path data;

  @BeforeEach
  void interruptACopy() throws IOException {
    Files.createDirectories(data.resolve("cluster/copy/backup"));
    Files.createDirectories(data.resolve("tables"));
    Files.writeString(data.resolve("tables/1.seg"), "rows");
    Files.writeString(data.resolve("settings.properties"), "");
  }

  private Set<String> files() throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(file -> !file.equals(data))
          .map(file -> data.relativize(file).toString())
          .collect(Collectors.toSet());
    }
  }

  /** The others may never come back: then it is the only copy. */
  @Test
  void anOldDatabaseStaysUntilANewOneIsWhole() throws IOException {
    Files.writeString(data.resolve(ManifestFile.NAME), "{}");
    Joining.clearInterrupted(data);
    assertEquals(
        Set.of("cluster", "tables", "tables/1.seg", "settings.properties", ManifestFile.NAME),
        files());
  }

  @Test
  void halfOfANewDatabaseIsDeleted() throws IOException {
    Joining.clearInterrupted(data);
    assertEquals(Set.of("cluster", "settings.properties"), files());
  }
}
