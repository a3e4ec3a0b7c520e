package io.phenixdb.storage.tier.encryption;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps file names to schemas. Segments, end marks, vector indexes and graphs are in folders named
 * after their table or index, {@code tables/NAME-ID}. Parts of objects in {@code cache} begin with
 * {@code ID-}. Mappings are never removed, because a table's files may be written while it is
 * dropped. Thread-safe.
 */
final class FileOwners {
  /** Knows no schema. */
  static final FileOwners NONE = new FileOwners(id -> null);

  private static final Pattern FOLDER = Pattern.compile("(?:tables|indexes)/[^/]+-([0-9]{1,18})/");
  private static final Pattern CACHED = Pattern.compile("cache/([0-9]{1,18})-[0-9]+-[^/]*");

  private final LongFunction<@Nullable String> schemas;
  private final Map<Long, String> known = new ConcurrentHashMap<>();

  /**
   * Knows the files of some schemas.
   *
   * @param schemas of tables, vector indexes and graphs, by their ids
   */
  FileOwners(LongFunction<@Nullable String> schemas) {
    this.schemas = schemas;
  }

  /** The schema of a file; null for one that holds no rows, or those of several. */
  @Nullable String schemaOf(Path file) {
    String name = file.toString().replace('\\', '/');
    long id = -1;
    Matcher folder = FOLDER.matcher(name);
    while (folder.find()) { // The last one: the directory itself may be named so.
      id = Long.parseLong(folder.group(1));
    }
    Matcher cached = CACHED.matcher(name);
    if (id < 0 && cached.find() && cached.end() == name.length()) {
      id = Long.parseLong(cached.group(1));
    }
    return id < 0 ? null : schemaOf(id);
  }

  /** The schema of a table, a vector index or a graph. */
  @Nullable String schemaOf(long id) {
    String schema = schemas.apply(id);
    if (schema == null) {
      return known.get(id);
    }
    known.put(id, schema);
    return schema;
  }
}
