package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * The WITH clause of CREATE FULLTEXT INDEX.
 *
 * @param analysis null if the texts are lists of words already
 */
record TextIndexOptions(TextLanguage language, @Nullable TextOptions analysis) {
  private static final List<String> NAMES =
      List.of("language", "unaccent", "stop_words", "split_identifiers", "skip_markup");

  /** Reads a clause; 22023 for an option that is unknown, repeated or has a wrong value. */
  static TextIndexOptions of(@Nullable SqlNodeList clause) {
    Map<String, OptionEntry> given = new HashMap<>();
    for (SqlNode node : clause == null ? SqlNodeList.EMPTY : clause) {
      OptionEntry option = (OptionEntry) node;
      if (!NAMES.contains(Options.name(option))
          || given.put(Options.name(option), option) != null) {
        throw invalid(
            option,
            "a full-text index has the options %s, each once, not %s"
                .formatted(String.join(", ", NAMES), option.name()));
      }
    }
    TextLanguage language = language(given.remove("language"));
    if (language != TextLanguage.TSVECTOR) {
      return new TextIndexOptions(
          language,
          new TextOptions(
              isOn(given.get("unaccent")),
              stopWords(given.get("stop_words")),
              isOn(given.get("split_identifiers")),
              !isOn(given.get("skip_markup"))));
    }
    if (!given.isEmpty()) {
      throw invalid(given.values().iterator().next(), "an index of tsvector values has no options");
    }
    return new TextIndexOptions(language, null);
  }

  private static TextLanguage language(@Nullable OptionEntry option) {
    if (option == null) {
      return TextLanguage.ENGLISH;
    }
    try {
      return TextLanguage.of(Options.text(option));
    } catch (DatabaseException e) {
      throw StatementErrors.at(option, e.state(), Objects.toString(e.getMessage()));
    }
  }

  private static @Nullable String stopWords(@Nullable OptionEntry option) {
    if (option == null) {
      return null;
    }
    String words = Options.text(option).strip();
    if (words.equalsIgnoreCase("true") || words.equalsIgnoreCase("false")) {
      throw invalid(option, "stop_words is 'none' or a list of words, not " + words);
    }
    return words.equalsIgnoreCase("none") ? "" : words;
  }

  private static boolean isOn(@Nullable OptionEntry option) {
    if (option == null) {
      return false;
    }
    return switch (Options.text(option).toLowerCase(Locale.ROOT)) {
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      default ->
          throw invalid(
              option, Options.name(option) + " is true or false, not " + Options.text(option));
    };
  }

  private static RuntimeException invalid(OptionEntry option, String message) {
    return StatementErrors.at(option, SqlState.INVALID_ARGUMENT, message);
  }
}
