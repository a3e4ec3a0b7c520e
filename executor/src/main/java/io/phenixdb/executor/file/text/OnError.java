package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The option ON_ERROR, which decides whether invalid records are skipped. Stateless. */
public final class OnError {
  private OnError() {}

  /** Whether records are skipped; 22023 for a text that says neither. */
  public static boolean skips(@Nullable String text) {
    return switch (text == null ? "stop" : text.toLowerCase(Locale.ROOT)) {
      case "stop", "false" -> false;
      case "ignore", "skip", "true" -> true;
      default ->
          throw FileOptions.bad(FileOption.ON_ERROR, "must be stop or ignore, not '" + text + "'");
    };
  }
}
