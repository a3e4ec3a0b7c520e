package io.phenixdb.migration;

import io.phenixdb.migration.source.ServerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Removes the passwords of a command line from everything that the command prints. */
final class Passwords {
  private static final List<Pattern> IN_URL =
      List.of(
          Pattern.compile("://[^:/@]*:(.+)@"),
          Pattern.compile("(?i)[?&;][a-z_]*(?:password|pwd)=([^&;]+)"));

  private final List<String> secrets = new ArrayList<>();

  Passwords(List<String> arguments, @Nullable String fromEnvironment) {
    if (fromEnvironment != null && !fromEnvironment.isEmpty()) {
      secrets.add(fromEnvironment);
    }
    for (String argument : arguments) {
      for (Pattern pattern : IN_URL) {
        pattern
            .matcher(argument)
            .results()
            .map(found -> found.group(1))
            .forEach(secret -> secrets.addAll(List.of(secret, ServerAddress.decode(secret))));
      }
    }
    secrets.sort(Comparator.comparingInt(secret -> -secret.length()));
  }

  /** The text with each password replaced, except inside of a longer word. */
  String hide(String text) {
    String hidden = text;
    for (String secret : secrets) {
      hidden =
          hidden.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})", "***");
    }
    return hidden;
  }
}
