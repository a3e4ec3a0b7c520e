package io.phenixdb.storage.index.text.analysis;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the HTML and XML markup that PostgreSQL's text search parser skips: tags, comments,
 * entities, and the content of {@code script} and {@code style}. For one text.
 */
public final class Markup {
  private static final int NONE = -1;
  private static final String ATTRIBUTE_SIGNS = "=-_#/:.&?%~";
  private static final Pattern ENTITY =
      Pattern.compile("&(?:[A-Za-z_:][\\p{L}\\p{N}_:.-]*+|#\\d++|#[xX]\\p{XDigit}++);");

  private static final Pattern RAW_TEXT = Pattern.compile("(?i)<(/?)(?:script|style)[\\s>]");

  private final String text;
  private final int lastCommentEnd;

  private Markup(String text) {
    this.text = text;
    this.lastCommentEnd = text.lastIndexOf("-->");
  }

  /** A text with a blank for each character of its markup, so that offsets stay the same. */
  public static String blanked(String text) {
    return text.indexOf('<') < 0 && text.indexOf('&') < 0 ? text : new Markup(text).blanked();
  }

  /** A text with one blank for each tag. */
  public static String withoutTags(String text) {
    if (text.indexOf('<') < 0) {
      return text;
    }
    Markup markup = new Markup(text);
    StringBuilder out = new StringBuilder();
    for (int at = 0; at < text.length(); ) {
      int end = text.charAt(at) == '<' ? markup.tagEnd(at) : NONE;
      out.append(end == NONE ? text.charAt(at) : ' ');
      at = end == NONE ? at + 1 : end;
    }
    return out.toString();
  }

  private String blanked() {
    char[] out = text.toCharArray();
    Matcher entity = ENTITY.matcher(text);
    Matcher rawText = RAW_TEXT.matcher(text);
    boolean isRaw = false;
    for (int at = 0; at < out.length; ) {
      int end = NONE;
      if (out[at] == '<') {
        end = tagEnd(at);
        if (end != NONE && rawText.region(at, end).lookingAt()) {
          isRaw = rawText.group(1).isEmpty();
        }
      } else if (out[at] == '&' && entity.region(at, out.length).lookingAt()) {
        end = entity.end();
      }
      int next = end == NONE ? at + 1 : end;
      if (end != NONE || isRaw) {
        Arrays.fill(out, at, next, ' ');
      }
      at = next;
    }
    return new String(out);
  }

  /** The position behind the tag or comment that starts at one, or {@link #NONE}. */
  private int tagEnd(int start) {
    if (text.startsWith("<!--", start)) {
      return lastCommentEnd < start + 4 ? NONE : text.indexOf("-->", start + 4) + 3;
    }
    if (text.startsWith("<?x", start) || text.regionMatches(true, start, "<!d", 0, 3)) {
      return attributesEnd(start + 3);
    }
    boolean closes = charAt(start + 1) == '/';
    int at = start + (closes ? 2 : 1);
    if (!isAsciiLetter(charAt(at)) && (closes || (charAt(at) != '_' && charAt(at) != ':'))) {
      return NONE;
    }
    while (Character.isLetterOrDigit(charAt(at)) || "_:.-".indexOf(charAt(at)) >= 0) {
      at++;
    }
    if (text.startsWith("/>", at)) {
      return at + 2;
    }
    return charAt(at) == '>' || Character.isWhitespace(charAt(at)) ? attributesEnd(at) : NONE;
  }

  private int attributesEnd(int from) {
    for (int at = from; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == '>') {
        return at + 1;
      }
      if (next == '"' || next == '\'') {
        for (at++; at < text.length() && text.charAt(at) != next; at++) {
          at += text.charAt(at) == '\\' ? 1 : 0;
        }
      } else if (!isAsciiLetter(next)
          && (next < '0' || next > '9')
          && !Character.isWhitespace(next)
          && ATTRIBUTE_SIGNS.indexOf(next) < 0) {
        return NONE;
      }
    }
    return NONE;
  }

  private char charAt(int at) {
    return at < text.length() ? text.charAt(at) : '\0';
  }

  private static boolean isAsciiLetter(char sign) {
    return (sign >= 'a' && sign <= 'z') || (sign >= 'A' && sign <= 'Z');
  }
}
