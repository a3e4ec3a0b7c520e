package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes SQL values as XML. The caller checks that the results are well-formed. Stateless. */
final class XmlConstructors {
  private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(72, new byte[] {'\r', '\n'});

  private XmlConstructors() {}

  /** Arguments: name, number of attributes, name and value of each attribute, content. */
  static String element(Arguments args, int row) {
    long firstContent = args.isNull(1, row) ? 0 : 2 + 2 * args.longAt(1, row);
    if (firstContent < 2 || firstContent > args.count()) {
      throw Errors.invalidArgument("write XMLELEMENT(NAME name, ...)");
    }
    String name = name(args, 0, row);
    StringBuilder start = new StringBuilder("<").append(name);
    for (int i = 2; i < firstContent; i += 2) {
      if (content(args, i + 1, row) instanceof String value) {
        start.append(' ').append(name(args, i, row)).append("=\"");
        start.append(
            attribute(args.type(i + 1).equals(DataType.XML) ? XmlText.escaped(value) : value));
        start.append('"');
      }
    }
    String content = joined(args, (int) firstContent, row);
    return start + (content == null ? "/>" : ">" + content + "</" + name + ">");
  }

  /** Character data as the value of an attribute. */
  static String attribute(String escaped) {
    return escaped.replace("\"", "&quot;").replace("\n", "&#10;").replace("\t", "&#9;");
  }

  /** Arguments: name and value of each element. Null if all values are. */
  static @Nullable String forest(Arguments args, int row) {
    if (args.count() % 2 != 0) {
      throw Errors.invalidArgument("write XMLFOREST(value AS name, ...)");
    }
    StringBuilder elements = new StringBuilder();
    for (int i = 0; i < args.count(); i += 2) {
      if (content(args, i + 1, row) instanceof String value) {
        elements.append(tagged(name(args, i, row), value));
      }
    }
    return elements.isEmpty() ? null : elements.toString();
  }

  /** The arguments from one on as content; null if all of them are. */
  static @Nullable String joined(Arguments args, int first, int row) {
    List<String> parts = new ArrayList<>();
    for (int i = first; i < args.count(); i++) {
      if (content(args, i, row) instanceof String part) {
        parts.add(part);
      }
    }
    return parts.isEmpty() ? null : String.join("", parts);
  }

  /** The elements of an array of XML values in a row; null if all of them are. */
  static @Nullable String aggregated(Arguments args, int row) {
    List<String> parts =
        elements(args.boxed(0, row))
            .map(part -> XmlText.body(XmlText.decode((byte[]) part)))
            .toList();
    return parts.isEmpty() ? null : String.join("", parts);
  }

  /** The elements of an array of any depth, without NULLs. */
  static Stream<Object> elements(@Nullable Object value) {
    return value instanceof Object[] array
        ? Arrays.stream(array).flatMap(XmlConstructors::elements)
        : Stream.ofNullable(value);
  }

  static String comment(String text) {
    if (text.contains("--") || text.endsWith("-")) {
      throw new DatabaseException(
          SqlState.INVALID_XML_COMMENT, "an XML comment cannot contain \"--\" or end with \"-\"");
    }
    return "<!--" + text + "-->";
  }

  /** Arguments: target [, content]. */
  static String instruction(Arguments args, int row) {
    String target = args.string(0, row);
    String text = target + (args.count() > 1 ? " " + args.string(1, row).stripLeading() : "");
    if (target.equalsIgnoreCase("xml") || text.contains("?>")) {
      throw new DatabaseException(
          SqlState.INVALID_XML_PROCESSING_INSTRUCTION,
          "an XML processing instruction cannot be named \"xml\" or contain \"?>\"");
    }
    return "<?" + text + "?>";
  }

  private static String name(Arguments args, int argument, int row) {
    return Objects.requireNonNullElse(content(args, argument, row), "");
  }

  private static String tagged(String name, String content) {
    return "<" + name + ">" + content + "</" + name + ">";
  }

  private static @Nullable String content(Arguments args, int argument, int row) {
    Object value = args.boxed(argument, row);
    return value == null
        ? null
        : content(value, args.type(argument), TextOutput.postgres(args.context().zone()));
  }

  /** A value in the lexical form of its type in XML Schema. */
  private static String content(Object value, DataType type, TextOutput output) {
    if (type.equals(DataType.XML)) {
      return XmlText.body(XmlText.decode((byte[]) value));
    } else if (type.component() instanceof DataType component) {
      return component.component() != null
          ? content(value, component, output)
          : elements(value)
              .map(element -> tagged("element", content(element, component, output)))
              .collect(Collectors.joining());
    }
    return switch (type.kind()) {
      case BOOLEAN -> String.valueOf((Long) value != 0);
      case VARBINARY -> BASE64.encodeToString((byte[]) value);
      case TIMESTAMP, TIMESTAMP_TZ ->
          ValueText.of(type, value, output)
              .replaceFirst(" ", "T")
              .replaceFirst("[-+]\\d\\d$", "$0:00");
      default -> XmlText.escaped(ValueText.of(type, value, output));
    };
  }
}
