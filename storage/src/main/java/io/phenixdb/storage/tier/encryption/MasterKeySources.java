package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens master keys by what {@code encryption_key} says. Stateless. */
final class MasterKeySources {
  private static final Pattern ADDRESS = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]+):(//)?.*");

  private MasterKeySources() {}

  /** The token that a location needs; null for a key file. */
  static @Nullable VaultToken token(String location) {
    return location.startsWith(VaultKeys.PREFIX)
        ? new VaultToken((VaultKeys) open(location), System::nanoTime)
        : null;
  }

  /**
   * Opens them.
   *
   * @throws DatabaseException 0A000 for a kind of key service that nothing here knows; 22023 when
   *     the text means nothing; otherwise as the kind says
   */
  static MasterKeys open(String location) {
    if (location.startsWith(VaultKeys.PREFIX)) {
      return new VaultKeys(location.substring(VaultKeys.PREFIX.length()), System.getenv());
    }
    Matcher address = ADDRESS.matcher(location);
    if (address.matches() && address.group(1).length() > 1) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "encryption_key begins with "
              + address.group(1)
              + ":, which is no kind of key store that is known here; name a key file or"
              + " vault:https://HOST:8200/transit/KEY");
    }
    try {
      return KeyFile.read(Path.of(location));
    } catch (InvalidPathException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "encryption_key is no path: " + e.getReason(), e);
    }
  }
}
