package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.s3.ServiceMock.Service;
import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tiers and backups in services that differ from each other. */
@Tag("long")
class ServicesTest {
  private static final String READ = "SELECT COUNT(*) FROM t WHERE v LIKE '%7'";

  @TempDir private Path folder;
  private ServiceMock store;

  @BeforeEach
  void start() throws IOException {
    store = new ServiceMock();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private TestDatabase open(String name) throws IOException {
    return TestDatabase.open(folder.resolve(name), store);
  }

  private TestDatabase filled(String name) throws IOException {
    TestDatabase database = open(name);
    database.run(
        "CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR)",
        "INSERT INTO t SELECT x, 'row ' || x FROM generate_series(1, 500) AS g(x)");
    return database;
  }

  private static String createTier(Service service) {
    return "CREATE TIER far WITH (location = '" + service.location("rows") + "')";
  }

  @ParameterizedTest
  @EnumSource(names = {"AWS", "GCS", "CONFLICTING"})
  void aCopyOfADatabaseLeavesTheRowsOfTheOriginal(Service service) throws IOException {
    try (TestDatabase original = filled("a")) {
      original.run(createTier(service), "ALTER TABLE t SET TIER far", "CHECKPOINT");
    }
    try (Stream<Path> files = Files.walk(folder.resolve("a"))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve("b").resolve(folder.resolve("a").relativize(file)));
      }
    }
    List<String> stored = store.segments();
    try (TestDatabase original = open("a");
        TestDatabase copy = open("b")) {
      original.run("CHECKPOINT");
      copy.run("CHECKPOINT", "ALTER TABLE t SET TIER WARM", "CHECKPOINT", "CHECKPOINT");
      assertEquals(stored, store.segments());
      assertEquals(50L, original.value(READ));
    }
  }

  @Test
  void aStoreWithoutPreconditionsGetsNoTierAndAnOlderTierDeletesNothing() throws IOException {
    try (TestDatabase database = filled("a")) {
      assertEquals(
          SqlState.FEATURE_NOT_SUPPORTED, database.fails(createTier(Service.PLAIN)).state());
      database.run(createTier(Service.AWS), "ALTER TABLE t SET TIER far");
    }
    store.switchPreconditionsOff();
    List<String> stored = store.segments();
    try (TestDatabase database = open("a")) {
      assertEquals(50L, database.value(READ));
      database.run("DROP TABLE t", "CHECKPOINT", "CHECKPOINT");
      assertEquals(stored, store.segments());
    }
  }

  @Test
  void anEncryptedTierOnGoogleDeletesWhatWasDropped() throws IOException {
    Path key = Files.writeString(folder.resolve("key"), "ab".repeat(32));
    Files.writeString(
        Files.createDirectory(folder.resolve("a")).resolve("settings.properties"),
        "s3_endpoint = " + store.endpoint() + "\nencryption_key = " + key + "\n");
    try (TestDatabase database = filled("a")) {
      database.run(createTier(Service.GCS), "ALTER TABLE t SET TIER far");
      database.run("INSERT INTO t VALUES (0, '')", "ALTER TABLE t SET TIER far");
      assertEquals(2, store.segments().size());
      database.run("DROP TABLE t", "CHECKPOINT", "CHECKPOINT");
      assertEquals(List.of(), store.segments());
    }
  }

  @ParameterizedTest
  @EnumSource
  void backupsGrowAndAreRestored(Service service) throws IOException {
    String place = "'" + service.location("backup") + "'";
    try (TestDatabase database = filled("a")) {
      database.run("BACKUP DATABASE TO " + place, "INSERT INTO t VALUES (-7, '7')");
      database.run("BACKUP DATABASE TO " + place, "BACKUP VERIFY " + place);
      database.run("RESTORE DATABASE FROM " + place + " TO '" + folder.resolve("b") + "'");
    }
    try (TestDatabase restored = open("b")) {
      assertEquals(51L, restored.value(READ));
    }
  }

  private RemoteStore connect() {
    return RemoteStores.open(
        Service.AWS.location("x"), RemoteOptions.defaults().withEndpoint(store.endpoint()));
  }

  @Test
  void anErrorHasTheExplanationOfTheStore() {
    try (RemoteStore remote = connect()) {
      DatabaseException refused =
          assertThrows(
              DatabaseException.class,
              () -> remote.put("refused", new StoredImage.InMemory(new byte[1])));
      assertTrue(String.valueOf(refused.getMessage()).contains("the bucket policy explains why"));
    }
  }

  @Test
  void aWebIdentityIsExchangedForCredentials() throws IOException {
    assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null, "the environment has other credentials");
    Path token = Files.writeString(folder.resolve("token"), ServiceMock.WEB_TOKEN);
    Map<String, String> identity =
        Map.of(
            "aws.webIdentityTokenFile",
            token.toString(),
            "aws.roleArn",
            "arn:aws:iam::000000000000:role/database",
            "aws.region",
            "us-east-1",
            "aws.endpointUrlSts",
            store.endpoint());
    System.clearProperty("aws.accessKeyId");
    identity.forEach(System::setProperty);
    try {
      try (RemoteStore remote = connect()) {
        assertFalse(remote.exists("any"));
        assertEquals(ServiceMock.ROLE_KEY, store.lastKey());
      }
      Files.writeString(token, "another");
      try (RemoteStore remote = connect()) {
        DatabaseException refused =
            assertThrows(DatabaseException.class, () -> remote.exists("any"));
        assertTrue(
            String.valueOf(refused.getMessage()).contains("Incorrect token audience"),
            refused::toString);
      }
    } finally {
      identity.keySet().forEach(System::clearProperty);
      TestStore.useCredentials();
    }
  }
}
