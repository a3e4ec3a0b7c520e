package io.phenixdb.parser.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A statement's text as the log, the audit trail, traces and other sessions see it: without its
 * secrets. It works on tokens, so it also masks a text that cannot be parsed. O(length).
 *
 * <ul>
 *   <li>In a statement about a user, a role or a foreign server, every string is a secret, and so
 *       is everything after PASSWORD except option names.
 *   <li>In SET, everything after a name such as {@code app.api_key} is a secret.
 *   <li>Elsewhere, the strings directly after such a name are secrets.
 *   <li>A string or comment that holds such a name with a value is one as a whole.
 *   <li>So are the password in a URL and a JSON Web Token.
 * </ul>
 */
public final class SecretMasking {
  private static final String MASK = "'...'";

  /** Each of the {@link #NAMES} has one of these, which are found much faster than a pattern. */
  private static final List<String> STEMS =
      List.of("pass", "pwd", "secret", "credential", "key", "token");

  private static final String NAMES =
      "passw(?:or)?d|passphrase|(?<![a-z])pwd|secret|credential|(?:api|access|private)_?key|(?<![a-z])token";
  private static final Pattern SECRET_NAME = Pattern.compile("(?i)(?:" + NAMES + ")s?(?![a-z])");
  private static final Pattern ASSIGNED_SECRET =
      Pattern.compile(
          "(?i)(?:" + NAMES + ")\\w{0,20}+\\s*+(?:[=:'\"$\\\\]|/\\*|--|(?:e|n|u&|to\\s*+)')");
  private static final Pattern URL_PASSWORD =
      Pattern.compile("(://[^/@:\\s]{0,200}+:)[^@\\s]{1,200}+@");
  private static final Pattern SIGNED_TOKEN =
      Pattern.compile("(?<![\\w-])eyJ[\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*+");
  private static final Set<String> ROLE_WORDS = Set.of("user", "role", "group", "server");
  private static final Set<String> ROLE_OPTIONS =
      Stream.of(
              "login", "superuser", "createrole", "createdb", "inherit", "replication", "bypassrls")
          .flatMap(option -> Stream.of(option, "no" + option))
          .collect(Collectors.toUnmodifiableSet());

  /** What may stand between a name and its value. */
  private static final Set<String> LINKS = Set.of("=", ">", "<", "!", ":", "(", "to", "like");

  private final SqlTokens tokens;
  private final StringBuilder shown = new StringBuilder();
  private int words;
  private boolean aboutRole;
  private boolean setting;
  private boolean restIsSecret;
  private boolean stringIsSecret;
  private boolean masking;
  private String previous = "";

  private SecretMasking(String sql) {
    this.tokens = new SqlTokens(sql);
  }

  /** The text with {@code '...'} in the place of each secret. */
  public static String of(String sql) {
    SecretMasking text = new SecretMasking(sql);
    while (text.tokens.next()) {
      text.add(text.tokens.kind(), text.tokens.text());
    }
    return ofText(text.shown);
  }

  /** Any text without the passwords of URLs and without JSON Web Tokens. */
  public static String ofText(CharSequence text) {
    String plain = text.toString();
    if (plain.contains("://")) {
      plain = URL_PASSWORD.matcher(plain).replaceAll("$1...@");
    }
    return plain.contains("eyJ") ? SIGNED_TOKEN.matcher(plain).replaceAll("...") : plain;
  }

  /** The change of a setting as the audit trail notes it, such as {@code SET name = value}. */
  public static String ofSetting(String command, @Nullable String name, @Nullable String value) {
    String text = String.valueOf(value);
    boolean secret = namesSecret(String.valueOf(name)) || holdsSecret(text);
    return command + " " + name + " = " + (secret ? MASK : ofText(text));
  }

  private void add(SqlTokens.Kind kind, String token) {
    switch (kind) {
      case SPACE -> shown.append(token);
      case COMMENT -> shown.append(masking || holdsSecret(token) ? "/* ... */" : token);
      case STRING -> addString(token);
      case WORD -> addWord(token);
      case NAME, NUMBER, PARAMETER, SIGN -> addOther(kind, token);
    }
  }

  /** A dollar-quoted string without a blank before it is a part of the word. */
  private void addWord(String token) {
    int dollar = token.indexOf('$');
    if (dollar > 0 && holdsSecret(token)) {
      addOther(SqlTokens.Kind.WORD, token.substring(0, dollar));
      restIsSecret = true;
      mask();
    } else {
      addOther(SqlTokens.Kind.WORD, token);
    }
  }

  private static boolean holdsSecret(String token) {
    return hasStem(token) && ASSIGNED_SECRET.matcher(token).find();
  }

  private static boolean namesSecret(String text) {
    return hasStem(text) && SECRET_NAME.matcher(text).find();
  }

  private static boolean hasStem(String text) {
    String folded = text.toLowerCase(Locale.ROOT);
    for (String stem : STEMS) {
      if (folded.contains(stem)) {
        return true;
      }
    }
    return false;
  }

  private void addString(String token) {
    String content = token.substring(0, token.length() - 1).replaceFirst("\\$\\w*$", "");
    if (aboutRole || restIsSecret || stringIsSecret || holdsSecret(content)) {
      mask();
      stringIsSecret = true; // Its continuation on the next line.
    } else {
      show(token);
    }
    // As in set_config('app.secret', 'value').
    boolean name = !masking && token.length() < 100 && token.indexOf(' ') < 0 && namesSecret(token);
    stringIsSecret |= name;
    previous = name ? "'" : "";
  }

  private void addOther(SqlTokens.Kind kind, String token) {
    String word = token.toLowerCase(Locale.ROOT);
    boolean link = LINKS.contains(word) || (word.equals(",") && previous.equals("'"));
    boolean harmless = masking ? aboutRole && ROLE_OPTIONS.contains(word) : link;
    if (restIsSecret && !harmless) {
      mask();
      return;
    }
    show(token);
    if (kind == SqlTokens.Kind.WORD && ++words <= 2) {
      aboutRole |=
          words == 2 && ROLE_WORDS.contains(word) && !setting && !previous.equals("select");
      setting |= word.equals("set") || word.equals("system");
    }
    boolean name = kind != SqlTokens.Kind.SIGN && namesSecret(word);
    restIsSecret |=
        (name && setting) || (aboutRole && words > 2 && (name || word.equals("identified")));
    stringIsSecret = name || (stringIsSecret && link);
    previous = word;
  }

  private void show(String token) {
    shown.append(token);
    masking = false;
  }

  /** One mask stands for all secret tokens in a row. */
  private void mask() {
    if (masking) {
      shown.setLength(shown.lastIndexOf(MASK));
    }
    shown.append(MASK);
    masking = true;
  }
}
