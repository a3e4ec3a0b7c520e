package io.phenixdb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A JDBC URL, split into what may be shown and its credentials.
 *
 * @param publicUrl the URL without its credentials
 * @param secrets the credentials as the URL spells them, by the names of their parameters
 */
public record UrlSecrets(String publicUrl, List<Map.Entry<String, String>> secrets) {
  private static final String NAME =
      "([\\w.-]{0,60}?(?:passw(?:or)?d|passphrase|pwd|secret|credential|token|(?:api|access|private)_?key)\\w{0,20})\\s*=";

  /** Drivers write parameters as {@code ?a=1&b=2}, {@code ;a=1;b={2}} or {@code (a=1,b=2)}. */
  private static final List<Pattern> PARAMETERS =
      List.of(
          Pattern.compile("(?i)&" + NAME + "([^&]*)"),
          Pattern.compile("(?i)(?<=\\?)" + NAME + "([^&]*)&?"),
          Pattern.compile("(?i)[;:]\\s*" + NAME + "(\\{(?:[^}]|}})*+}|(?:\\\\.|[^;])*+)"),
          Pattern.compile("(?i)(?:,\\s*|(?<=\\())" + NAME + "([^,)]*)"));

  /** {@code //user:password@host}, and Oracle's {@code :user/password@host}. */
  private static final List<Pattern> LOGINS =
      List.of(
          Pattern.compile("(?<=://)([^/@:?;]*):(?!\\d+[/?;,])(.*)(?=@)"),
          Pattern.compile("(?<=:thin:|:oci:)([^/@:]*)/(.*)(?=@)"));

  /** Splits a URL. */
  public static UrlSecrets of(String url) {
    List<Map.Entry<String, String>> secrets = new ArrayList<>();
    String rest = url;
    for (Pattern parameter : PARAMETERS) {
      rest =
          parameter
              .matcher(rest)
              .replaceAll(found -> {
                secrets.add(Map.entry(found.group(1), found.group(2)));
                return "";
              });
    }
    for (Pattern login : LOGINS) {
      rest =
          login
              .matcher(rest)
              .replaceAll(found -> {
                secrets.add(Map.entry(ForeignServer.UserMapping.PASSWORD, found.group(2)));
                return "$1";
              });
    }
    return new UrlSecrets(
        rest.endsWith("?") ? rest.substring(0, rest.length() - 1) : rest, List.copyOf(secrets));
  }

  @Override
  public String toString() {
    return publicUrl;
  }
}
