package io.phenixdb.executor.session.group;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.UsedRoles;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.runtime.file.Sha256;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a server must know of a database without opening it. It is written when the database closes,
 * and deleted when anyone opens it for writing.
 *
 * @param roles digests of the names of the roles that it uses or has tokens for; the file is not
 *     encrypted
 * @param hasTimedWork whether work becomes due in it with time alone
 * @param masterKeys where the server had its master keys; empty for none
 */
public record ClosedDatabase(List<String> roles, boolean hasTimedWork, String masterKeys) {
  private static final int DIGEST_BYTES = 8;

  private static final JsonEnvelope FORMAT =
      new JsonEnvelope("phenixdb-closed", 1, "database", "the database is opened instead");

  public ClosedDatabase {
    roles = List.copyOf(roles);
  }

  static NoteFile<ClosedDatabase> fileIn(Path folder) {
    return new NoteFile<>(folder.resolve(DatabaseDirectory.CLOSED), FORMAT, ClosedDatabase.class);
  }

  /** The facts of a database whose last commit is done. */
  static ClosedDatabase of(Catalog catalog, boolean hasTimedWork, String masterKeys) {
    return new ClosedDatabase(
        Stream.concat(
                UsedRoles.of(catalog).stream(),
                catalog.stored().access().tokens().stream().map(TokenDefinition::role))
            .distinct()
            .map(ClosedDatabase::digest)
            .toList(),
        hasTimedWork,
        masterKeys);
  }

  /** False if the database has nothing to do with a role. */
  boolean mayName(String role) {
    return roles.contains(digest(role));
  }

  private static String digest(String role) {
    byte[] hash = Sha256.digest().digest(role.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, DIGEST_BYTES);
  }
}
