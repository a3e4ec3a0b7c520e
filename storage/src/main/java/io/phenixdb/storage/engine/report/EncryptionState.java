package io.phenixdb.storage.engine.report;

import java.util.List;

/**
 * How a database is encrypted.
 *
 * @param masterKeys where the master keys are
 * @param masterKey what the one is called that the database needs
 * @param complete whether everything is encrypted; false while files from before are
 * @param schemas those whose rows have a key of their own, which goes with them
 * @param schemaKeysFolder where the parts of their keys are; empty where no folder is named
 * @param tokenSeconds how long the token for Vault is valid; infinite without one that expires
 */
public record EncryptionState(
    String masterKeys,
    String masterKey,
    boolean complete,
    List<String> schemas,
    String schemaKeysFolder,
    double tokenSeconds) {
  public EncryptionState {
    schemas = List.copyOf(schemas);
  }
}
