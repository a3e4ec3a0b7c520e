package io.phenixdb.planner.catalog.system;

import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The collations of pg_catalog, and the OIDs of all collations. Stateless. */
public final class BuiltInCollations {
  /** The collation of texts that declare none. */
  public static final Collation DEFAULT = codePoints("default");

  private static final String ICU_SUFFIX = "-x-icu";
  private static final Map<String, Long> FIXED_OIDS =
      Map.of("default", 100L, "C", 950L, "POSIX", 951L, "ucs_basic", 962L);
  private static final Set<String> OF_CODE_POINTS =
      Set.of("c", "posix", "ucs_basic", "default", "binary", "c.utf-8", "c.utf8");
  private static final List<String> LANGUAGES =
      Stream.concat(Stream.of("und"), Stream.of(Locale.getISOLanguages()).sorted()).toList();

  /** A locale of the C library, such as en_US.utf8. */
  private static final Pattern LIBC = Pattern.compile("([a-z]{2})_([A-Z]{2})(?i:\\.utf-?8)?");

  private BuiltInCollations() {}

  private static Collation codePoints(String name) {
    return of(name, "");
  }

  private static Collation of(String name, String locale) {
    return new Collation(new QualifiedName(SystemTableDefinitions.PG_CATALOG, name), locale, true);
  }

  /** The collation of a name, or null. A name of the C library stands for its locale in ICU. */
  public static @Nullable Collation find(String name) {
    if (OF_CODE_POINTS.contains(name.toLowerCase(Locale.ROOT))) {
      String upper = name.toUpperCase(Locale.ROOT);
      return codePoints(FIXED_OIDS.containsKey(upper) ? upper : name);
    }
    Matcher libc = LIBC.matcher(name);
    String locale =
        name.endsWith(ICU_SUFFIX)
            ? name.substring(0, name.length() - ICU_SUFFIX.length())
            : libc.matches()
                ? libc.group(1) + "-" + libc.group(2)
                : name.equals("unicode") ? "und" : "";
    String language = locale.split("-", 2)[0];
    return LANGUAGES.contains(language) ? of(name, locale) : null;
  }

  /** Those that the catalog lists even if no column has them: one for each language. */
  public static List<Collation> listed() {
    return Stream.concat(
            FIXED_OIDS.keySet().stream().sorted().map(BuiltInCollations::codePoints),
            LANGUAGES.stream().map(language -> of(language + ICU_SUFFIX, language)))
        .toList();
  }

  /** The OID of any collation. */
  public static long oid(Collation collation) {
    QualifiedName name = collation.name();
    if (!isBuiltIn(collation)) {
      return ObjectIds.named(0, name.toString(), 0);
    }
    int listed = name.name().endsWith(ICU_SUFFIX) ? LANGUAGES.indexOf(collation.locale()) : -1;
    return FIXED_OIDS.getOrDefault(
        name.name(),
        listed < 0
            ? ObjectIds.named(0, name.toString(), 0)
            : ObjectIds.BuiltIn.COLLATIONS.at(listed));
  }

  /** Whether no user has defined a collation. */
  public static boolean isBuiltIn(Collation collation) {
    return collation.name().schema().equals(SystemTableDefinitions.PG_CATALOG);
  }
}
