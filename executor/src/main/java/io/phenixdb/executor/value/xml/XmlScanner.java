package io.phenixdb.executor.value.xml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks in one pass that a text without a DTD is well-formed XML 1.0 (fifth edition). It builds no
 * tree and ignores namespaces. Used for one text.
 */
public final class XmlScanner {
  private static final Pattern REFERENCE =
      Pattern.compile("&(?:lt|gt|amp|apos|quot|#0*([0-9]{1,7})|#x0*([0-9a-fA-F]{1,6}));");

  /** The first and the last character of each range beyond ASCII that may begin a name. */
  private static final int[] NAME_STARTS = {
    0xC0, 0xD6, 0xD8, 0xF6, 0xF8, 0x2FF, 0x370, 0x37D, 0x37F, 0x1FFF, 0x200C, 0x200D, 0x2070,
    0x218F, 0x2C00, 0x2FEF, 0x3001, 0xD7FF, 0xF900, 0xFDCF, 0xFDF0, 0xFFFD, 0x10000, 0xEFFFF
  };

  private final String text;
  private final boolean document;
  private final List<String> open = new ArrayList<>();
  private int at;
  private int roots;

  private XmlScanner(String text, boolean document) {
    this.text = text;
    this.document = document;
  }

  /**
   * Why a text without an XML declaration is not well-formed, or null if it is.
   *
   * @param document whether it must be one element, and not any content
   */
  static @Nullable String fault(String text, boolean document) {
    return new XmlScanner(text, document).fault();
  }

  private @Nullable String fault() {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (!isCharacter(text.codePointAt(i))) {
        return "XML does not allow the character at position " + (i + 1);
      }
    }
    while (at < text.length()) {
      int start = at;
      if (next() instanceof String problem) {
        return problem + " at position " + (start + 1);
      }
    }
    if (!open.isEmpty()) {
      return "the element \"" + open.getLast() + "\" is not closed";
    }
    return document && roots != 1 ? "a document has exactly one element at its top" : null;
  }

  /** Reads a piece of markup or a character, and returns what is wrong with it. */
  private @Nullable String next() {
    char first = text.charAt(at);
    boolean outside = document && open.isEmpty();
    if (first != '<') {
      if (outside && !isBlank(first)) {
        return "there is text outside of the root element";
      } else if (first == '&') {
        return reference() ? null : "an entity or character reference is invalid";
      }
      return text.startsWith("]]>", at++) ? "\"]]>\" ends no CDATA section" : null;
    } else if (take("</")) {
      return endTag() ? null : "an end tag does not match its start tag";
    } else if (take("<!--")) {
      return passes("--") && take(">") ? null : "a comment is malformed";
    } else if (take("<![CDATA[")) {
      return !outside && passes("]]>") ? null : "a CDATA section is misplaced or not closed";
    } else if (take("<?")) {
      return instruction() ? null : "a processing instruction is malformed";
    } else if (open.size() >= XmlText.MAX_DEPTH - (document ? 0 : 1)) {
      return "the elements are nested too deeply";
    }
    return startTag() ? null : "a start tag is malformed";
  }

  private boolean startTag() {
    at++;
    String element = name();
    roots += open.isEmpty() ? 1 : 0;
    Set<String> attributes = new HashSet<>();
    while (!element.isEmpty()) {
      boolean separated = skipBlanks();
      if (take("/>")) {
        return true;
      } else if (take(">")) {
        return open.add(element);
      }
      String attribute = name();
      if (!separated || attribute.isEmpty() || !attributes.add(attribute) || !value()) {
        break;
      }
    }
    return false;
  }

  /** Reads the equals sign and the quoted value of an attribute. */
  private boolean value() {
    skipBlanks();
    if (!take("=")) {
      return false;
    }
    skipBlanks();
    String quote = take("'") ? "'" : take("\"") ? "\"" : null;
    while (quote != null && at < text.length() && text.charAt(at) != '<') {
      if (take(quote)) {
        return true;
      } else if (text.charAt(at) != '&') {
        at++;
      } else if (!reference()) {
        break;
      }
    }
    return false;
  }

  private boolean endTag() {
    String element = name();
    skipBlanks();
    return !open.isEmpty() && open.removeLast().equals(element) && take(">");
  }

  private boolean instruction() {
    String target = name();
    return !target.isEmpty()
        && !target.equalsIgnoreCase("xml")
        && (take("?>") || (skipBlanks() && passes("?>")));
  }

  private boolean reference() {
    Matcher found = REFERENCE.matcher(text).region(at, text.length());
    if (!found.lookingAt()) {
      return false;
    }
    at = found.end();
    return found.group(1) != null
        ? isCharacter(Integer.parseInt(found.group(1)))
        : found.group(2) == null || isCharacter(Integer.parseInt(found.group(2), 16));
  }

  /** Reads a name; it is empty if none begins here. */
  private String name() {
    int start = at;
    at = endOfName(text, start, true);
    return text.substring(start, at);
  }

  /**
   * Where the name ends that begins at a position; that position if none begins there.
   *
   * @param withColons whether a colon is part of the name
   */
  public static int endOfName(String text, int start, boolean withColons) {
    int end = start;
    while (end < text.length()) {
      int c = text.codePointAt(end);
      if (!(beginsName(c) || (c == ':' && withColons) || (end > start && continuesName(c)))) {
        break;
      }
      end += Character.charCount(c);
    }
    return end;
  }

  private static boolean beginsName(int c) {
    for (int i = 0; i < NAME_STARTS.length && c >= NAME_STARTS[i]; i += 2) {
      if (c <= NAME_STARTS[i + 1]) {
        return true;
      }
    }
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
  }

  private static boolean continuesName(int c) {
    return (c >= '0' && c <= '9')
        || c == '-'
        || c == '.'
        || c == 0xB7
        || (c >= 0x300 && c <= 0x36F)
        || c == 0x203F
        || c == 0x2040;
  }

  private static boolean isCharacter(int c) {
    return c < Character.MIN_SURROGATE
        ? c >= ' ' || isBlank(c)
        : c > Character.MAX_SURROGATE
            && c != 0xFFFE
            && c != 0xFFFF
            && c <= Character.MAX_CODE_POINT;
  }

  /** Whether a character is white space in XML. */
  public static boolean isBlank(int c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
  }

  /** Skips white space, and tells whether there was any. */
  private boolean skipBlanks() {
    int start = at;
    while (at < text.length() && isBlank(text.charAt(at))) {
      at++;
    }
    return at > start;
  }

  private boolean take(String expected) {
    boolean found = text.startsWith(expected, at);
    at += found ? expected.length() : 0;
    return found;
  }

  /** Moves behind the next occurrence of a text, and tells whether there is one. */
  private boolean passes(String end) {
    int found = text.indexOf(end, at);
    at = found < 0 ? text.length() : found + end.length();
    return found >= 0;
  }
}
