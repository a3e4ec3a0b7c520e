package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine can read nothing but what is exported for them. */
class PrivateFilesTest {
  @TempDir private Path folder;

  private Connection open(String properties) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db") + properties);
  }

  private static List<Path> all(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.filter(path -> !Files.isSymbolicLink(path)).toList();
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(
        Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS));
  }

  private static void assertPrivate(Path... roots) throws IOException {
    List<Path> open = new ArrayList<>();
    for (Path root : roots) {
      for (Path path : all(root)) {
        if (!mode(path).equals(Files.isDirectory(path) ? "rwx------" : "rw-------")) {
          open.add(path);
        }
      }
    }
    assertEquals(List.of(), open);
  }

  private static void share(Path... roots) throws IOException {
    for (Path root : roots) {
      for (Path path : all(root)) {
        Files.setPosixFilePermissions(
            path,
            PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
      }
    }
  }

  @Test
  void allThatHoldsDataIsPrivate() throws Exception {
    Path key = Files.writeString(folder.resolve("key"), "A".repeat(43) + "=\n");
    Path backup = Files.createDirectory(folder.resolve("backup"));
    Path restored = Files.createDirectory(folder.resolve("restored"));
    try (Connection first = open(";encryptionKey=" + key)) {
      Answers.run(
          first,
          "ALTER SYSTEM SET change_feed = on",
          "ALTER SYSTEM SET audit = on",
          "ALTER SYSTEM SET log_archive = '%s'".formatted(folder.resolve("archive")));
    }
    try (Connection connection = open("")) {
      Answers.run(
          connection,
          "CREATE SCHEMA s",
          "CREATE TABLE s.t AS SELECT n, md5(n::text) AS h FROM generate_series(1, 30000) g (n)",
          "ALTER TABLE s.t SET TIER COLD WHERE n < 100",
          "SET work_mem = '1MB'",
          "SELECT h FROM s.t ORDER BY h OFFSET 29999",
          "CREATE DATABASE twin TEMPLATE db",
          "ALTER DATABASE ADD SHARDS 1",
          "BACKUP DATABASE TO '%s'".formatted(backup),
          "RESTORE DATABASE FROM '%s' TO '%s'".formatted(backup, restored));
      assertPrivate(folder.resolve("db"), folder.resolve("archive"), folder.resolve("key.schemas"));
    }
    assertPrivate(folder.resolve("db"), backup, restored);
  }

  @Test
  void anOpenDirectoryBecomesPrivateAndExportsFollowTheUmask() throws Exception {
    Path lake = folder.resolve("lake");
    Path backup = folder.resolve("backup");
    Path export = folder.resolve("t.csv");
    try (Connection connection = open("")) {
      Answers.run(
          connection,
          "CREATE TIER lake WITH (location = '%s', mirror = 'parquet')".formatted(lake),
          "CREATE TABLE t AS SELECT 1 AS n",
          "ALTER TABLE t SET TIER lake",
          "CHECKPOINT",
          "COPY t TO '%s'".formatted(export),
          "BACKUP DATABASE TO '%s'".formatted(backup));
    }
    String usualFile = mode(Files.createFile(folder.resolve("file")));
    assertEquals(usualFile, mode(export));
    assertEquals(mode(Files.createDirectory(folder.resolve("folder"))), mode(lake));
    List<Path> mirrored =
        all(lake).stream().filter(path -> path.toString().endsWith(".parquet")).toList();
    assertFalse(mirrored.isEmpty());
    assertEquals(usualFile, mode(mirrored.getFirst()));

    Path tier =
        all(lake).stream()
            .filter(path -> path.getFileName().toString().startsWith("phenixdb-lake-"))
            .findFirst()
            .orElseThrow();
    share(folder.resolve("db"), tier, backup);
    open(";readOnly=true").close();
    assertEquals("rwxr-xr-x", mode(folder.resolve("db")));
    try (Connection connection = open("")) {
      Answers.run(connection, "BACKUP DATABASE TO '%s'".formatted(backup));
    }
    assertPrivate(folder.resolve("db"), tier, backup);
  }
}
