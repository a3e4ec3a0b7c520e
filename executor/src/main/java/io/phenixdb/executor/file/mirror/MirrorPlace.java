package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Locale;

/**
 * Whose mirror it is, and where.
 *
 * @param tableId of the table in the catalog
 * @param location of its tier, as the user has given it
 * @param folder of the mirror below the location
 * @param mirrorId a UUID: the objects there are of this mirror alone
 */
record MirrorPlace(long tableId, String location, String folder, String mirrorId) {

  private static final int LONGEST = 100;

  /**
   * The folder of a table: schema and name, as long as these are the same in every file system and
   * address.
   */
  static String folderOf(TableDefinition table) {
    return part(table.name().schema(), table.id()) + "/" + part(table.name().name(), table.id());
  }

  private static String part(String name, long id) {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    return plain.equals(name) && name.length() <= LONGEST
        ? name
        : plain.substring(0, Math.min(LONGEST, plain.length())) + "-" + id;
  }

  /** The folder with all that is before it. */
  String address() {
    return location.replaceAll("/+$", "") + "/" + folder;
  }
}
