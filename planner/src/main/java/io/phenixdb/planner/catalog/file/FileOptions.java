package io.phenixdb.planner.catalog.file;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The format options that a statement gives for a file. Immutable. An option has one value or a
 * list. Reading an invalid value raises 22023 with the option's name.
 */
public final class FileOptions {
  /** No options. */
  public static final FileOptions NONE = new FileOptions(Map.of());

  private final Map<FileOption, List<String>> values;

  /** Options with their values. */
  public FileOptions(Map<FileOption, List<String>> values) {
    Map<FileOption, List<String>> copy = new EnumMap<>(FileOption.class);
    values.forEach((option, list) -> copy.put(option, List.copyOf(list)));
    this.values = Collections.unmodifiableMap(copy);
  }

  /** The options that were given. */
  public Set<FileOption> given() {
    return values.keySet();
  }

  /** Whether an option was given. */
  public boolean has(FileOption option) {
    return values.containsKey(option);
  }

  /** The values of an option, none when it was not given. */
  public List<String> list(FileOption option) {
    return values.getOrDefault(option, List.of());
  }

  /** The same without an option. */
  public FileOptions without(FileOption option) {
    Map<FileOption, List<String>> others = new EnumMap<>(FileOption.class);
    others.putAll(values);
    others.remove(option);
    return new FileOptions(others);
  }

  /** The value of an option, or null. */
  public @Nullable String text(FileOption option) {
    List<String> list = list(option);
    if (list.size() > 1) {
      throw bad(option, "takes one value, not " + list);
    }
    return list.isEmpty() ? null : list.getFirst();
  }

  /** The value of an option that is on or off. */
  public boolean flag(FileOption option, boolean otherwise) {
    String text = text(option);
    return text == null
        ? otherwise
        : switch (text.toLowerCase(Locale.ROOT)) {
          case "", "true", "on", "yes", "1" -> true;
          case "false", "off", "no", "0" -> false;
          default -> throw bad(option, "must be true or false, not '" + text + "'");
        };
  }

  /** Whether the option HEADER is on, or asks for the names of a table. */
  public boolean wantsHeader() {
    return "match".equalsIgnoreCase(text(FileOption.HEADER)) || flag(FileOption.HEADER, false);
  }

  /** Whether an option that lists columns names one, or all with {@code *}. */
  public boolean names(FileOption option, String column) {
    return list(option).contains("*") || list(option).contains(column);
  }

  /** Refuses an option that lists a column other than those of the file. */
  public void requireColumns(FileOption option, Collection<String> columns) {
    for (String name : list(option)) {
      if (!name.equals("*") && !columns.contains(name)) {
        throw bad(option, "names the column " + name + "; there are " + String.join(", ", columns));
      }
    }
  }

  /** The value of an option that is a whole number. */
  public long number(FileOption option, long otherwise) {
    String text = text(option);
    try {
      return text == null ? otherwise : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw bad(option, "must be a whole number, not '" + text + "'");
    }
  }

  /** The value of an option that is a character, or null when it is not given or empty. */
  public @Nullable Character character(FileOption option) {
    String text = text(option);
    if (text == null || text.isEmpty()) {
      return null;
    }
    String plain = text.equals("\\t") ? "\t" : text;
    if (plain.length() != 1) {
      throw bad(option, "must be a single character, not '" + text + "'");
    }
    return plain.charAt(0);
  }

  /**
   * Refuses options that say nothing about a file.
   *
   * @param known options that do
   * @param file what it is, for the message
   */
  public void requireOnly(Set<FileOption> known, String file) {
    List<FileOption> others = given().stream().filter(option -> !known.contains(option)).toList();
    if (!others.isEmpty()) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "%s has no option %s%s"
              .formatted(
                  file,
                  FileOption.list(others),
                  known.isEmpty() ? "" : "; there are " + FileOption.list(known)));
    }
  }

  /** The error of an option whose value does not fit. */
  public static DatabaseException bad(FileOption option, String what) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT, "the option " + option.text() + " " + what);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FileOptions options && options.values.equals(values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
