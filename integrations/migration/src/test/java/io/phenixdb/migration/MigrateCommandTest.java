package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MigrateCommandTest {
  @TempDir Path folder;

  @Test
  void theHelpPageIsTheCommandsHelp() throws IOException {
    assertEquals(
        Files.readString(Path.of("../../docs/help/migrate.txt")),
        new Migrator("a", "b").run("--help").output());
  }

  @Test
  void aSilentSourceTimesOutWithoutShowingItsPassword() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String place = "127.0.0.1:" + silent.getLocalPort() + "/db";
      Migrator migrator =
          new Migrator(
              "postgresql://ann:s3cret@" + place + "?sslmode=disable",
              folder.resolve("target").toString());
      Migrator.Result result = migrator.run("--timeout", "1");
      assertEquals(1, result.code());
      assertTrue(
          result.output().contains("cannot connect to the source " + place), result.output());
      assertFalse(result.output().contains("s3cret"));
      assertFalse(Files.exists(folder.resolve("target")));
    }
  }

  @Test
  void aMessageAboutWrongUsageHidesPasswords() {
    Migrator.Result result =
        new Migrator("a", "b").run("--jobs", "jdbc:mysql://h/db?user=a&password=s3cret");
    assertEquals(2, result.code());
    assertFalse(result.output().contains("s3cret"), result.output());
  }

  @Test
  void aMissingFileIsNotCreated() {
    for (String prefix : List.of("jdbc:sqlite:", "jdbc:h2:")) {
      new Migrator(prefix + folder.resolve("none"), folder.resolve("target").toString())
          .fails("copy", "cannot open");
    }
    assertEquals(0, folder.toFile().list().length);
  }
}
