package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ExtensionComments;
import io.phenixdb.planner.catalog.system.PostgresType;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The extensions of PostgreSQL that are built in. One counts as installed after CREATE EXTENSION,
 * and while a definition uses it. A dump then creates it.
 */
enum Extension {
  VECTOR(
      "0.7.0",
      "vector halfvec sparsevec",
      "l[12]_distance cosine_distance hamming_distance jaccard_distance inner_product vector_dims vector_norm l2_norm l2_normalize binary_quantize subvector"),
  CITEXT("1.6", "citext", ""),
  HSTORE("1.8", "hstore", "hstore hstore_to_\\w+"),
  LTREE("1.2", "ltree lquery ltxtquery", "text2ltree"),
  PG_TRGM("1.6", "", "(strict_)?(word_)?similarity show_trgm"),
  PGCRYPTO("1.3", "", "digest hmac gen_random_bytes crypt gen_salt"),
  UUID_OSSP("1.1", "", "uuid_generate_v\\w+ uuid_ns_\\w+ uuid_nil"),
  UNACCENT("1.1", "", "unaccent"),
  BTREE_GIN("1.3", "", ""),
  BTREE_GIST("1.7", "", ""),
  PG_STAT_STATEMENTS("1.10", "", ""),
  TIMESCALEDB("2.13.0", "", "");

  private final String version;
  private final List<String> types;
  private final Pattern mention;

  /** Types and the patterns of functions are separated by blanks. */
  Extension(String version, String types, String functions) {
    this.version = version;
    this.types = types.isEmpty() ? List.of() : List.of(types.split(" "));
    this.mention =
        Pattern.compile(
            "(?i)(?:^|\\bAS |::)(?:\\w+\\.)?\"?%s\\b|\\b%s\"?\\("
                .formatted(anyOf(types), anyOf(functions)));
  }

  private static String anyOf(String words) {
    return words.isEmpty() ? "(?!)" : "(?:" + words.replace(' ', '|') + ")";
  }

  /** The one that a type belongs to, or null. */
  static @Nullable Extension of(PostgresType type) {
    return Stream.of(values())
        .filter(each -> each.types.contains(type.typeName()))
        .findAny()
        .orElse(null);
  }

  /** The one that an operator class belongs to, or null. */
  static @Nullable Extension ofClass(String name) {
    if (name.endsWith("_trgm_ops")) {
      return PG_TRGM;
    }
    return name.startsWith("bit_") && !name.equals("bit_ops")
        ? VECTOR
        : Stream.of(values())
            .filter(each ->
                each.types.stream().anyMatch(type -> name.matches("(gin_|gist_)?" + type + "_.*")))
            .findAny()
            .orElse(null);
  }

  /** Whether an SQL text or the name of a type names one of its types or functions. */
  boolean isMentionedIn(String sql) {
    return mention.matcher(sql).find();
  }

  String title() {
    return this == UUID_OSSP ? "uuid-ossp" : name().toLowerCase(Locale.ROOT);
  }

  String version() {
    return version;
  }

  String comment() {
    return ExtensionComments.of(title());
  }
}
