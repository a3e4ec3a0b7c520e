package io.phenixdb.executor.function.xml;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.XML;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.Preparation;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.ArrayText;
import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Node;

/**
 * The XML functions. The parser's {@code XmlSyntax} turns their keywords into arguments, and those
 * signatures are hidden.
 */
public enum XmlFunction implements ComputedFunction {
  XMLELEMENT(takes(VARCHAR, INTEGER, ANY).repeating().gives(XML).seesNulls().hidden()),
  XMLFOREST(takes(VARCHAR, ANY).repeating().gives(XML).seesNulls().nullable().hidden()),
  XMLCONCAT(takes(XML, XML).repeating().gives(XML).seesNulls()),
  XMLAGG(takes(array(XML)).gives(XML).nullable().named("$XMLAGG").hidden()),
  XMLCOMMENT(takes(VARCHAR).gives(XML)),
  XMLPI(takes(VARCHAR, VARCHAR).requiring(1).gives(XML).hidden()),
  /** Arguments: whether it must be a document, text. */
  XMLPARSE(takes(BOOLEAN, VARCHAR).gives(XML).hidden()),
  /** Arguments: whether it must be a document, value. */
  XMLSERIALIZE(takes(BOOLEAN, XML).gives(VARCHAR).hidden()),
  XML_IS_WELL_FORMED(
      takes(VARCHAR).gives(BOOLEAN).named("XML_IS_WELL_FORMED", "XML_IS_WELL_FORMED_CONTENT")),
  XML_IS_WELL_FORMED_DOCUMENT(takes(VARCHAR).gives(BOOLEAN)),
  /** Arguments: path, document [, pairs of a prefix and a URI]. */
  XPATH(withNamespaces(array(XML))),
  XPATH_EXISTS(withNamespaces(BOOLEAN).named("XPATH_EXISTS", "XMLEXISTS")),
  /**
   * A column of XMLTABLE. Arguments: row path, document, namespaces, column path, a value of the
   * column's type, whether it is NOT NULL.
   */
  XML_TABLE_COLUMN(
      takes(VARCHAR, XML, array(VARCHAR), VARCHAR, ANY, BOOLEAN)
          .gives(array(VARCHAR))
          .seesNulls()
          .hidden());

  private final Declaration declaration;

  XmlFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  /** A string is read as an array of one dimension, whose elements are the texts of the pairs. */
  private static Declaration withNamespaces(DataType result) {
    return takes(VARCHAR, XML, array(VARCHAR))
        .requiring(2)
        .gives(result)
        .or(takes(VARCHAR, XML, array(array(VARCHAR))).gives(result));
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function = this::apply;
    return function.appending();
  }

  private @Nullable Object apply(Arguments args, int row) {
    args.context().checkCancelled();
    return switch (this) {
      case XMLELEMENT -> content(XmlConstructors.element(args, row));
      case XMLFOREST -> content(XmlConstructors.forest(args, row));
      case XMLCONCAT -> content(XmlConstructors.joined(args, 0, row));
      case XMLAGG -> content(XmlConstructors.aggregated(args, row));
      case XMLCOMMENT -> content(XmlConstructors.comment(args.string(0, row)));
      case XMLPI -> content(XmlConstructors.instruction(args, row));
      case XMLPARSE -> XmlText.checked(args.string(1, row), args.longAt(0, row) != 0);
      case XMLSERIALIZE -> serialized(XmlText.decode(args.value(1, row)), args.longAt(0, row) != 0);
      case XML_IS_WELL_FORMED -> XmlText.fault(args.string(0, row), false) == null;
      case XML_IS_WELL_FORMED_DOCUMENT -> XmlText.fault(args.string(0, row), true) == null;
      case XPATH ->
          selected(args, row).stream().map(item -> XmlText.encode(XmlPath.markup(item))).toList();
      case XPATH_EXISTS -> !selected(args, row).isEmpty();
      case XML_TABLE_COLUMN -> args.isNull(1, row) ? null : column(args, row);
    };
  }

  private static byte @Nullable [] content(@Nullable String text) {
    return text == null ? null : XmlText.checked(text, false);
  }

  private static String serialized(String text, boolean document) {
    if (document && XmlText.fault(text, true) != null) {
      throw new DatabaseException(SqlState.NOT_AN_XML_DOCUMENT, "the value is not an XML document");
    }
    return text;
  }

  /** What the path in the first argument selects in the document of the second. */
  private List<?> selected(Arguments args, int row) {
    return path(args, 0, row)
        .select(
            XmlText.document(XmlText.decode(args.value(1, row))), args.context()::checkCancelled);
  }

  private XmlPath path(Arguments args, int argument, int row) {
    if (args.isNull(argument, row)) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "an XPath expression cannot be NULL");
    }
    if (args.count() == 2) {
      return args.prepared(argument, row, new Namespaces(List.of()));
    }
    Stream<String> names =
        XmlConstructors.elements(args.boxed(2, row))
            .map(text -> new String((byte[]) text, StandardCharsets.UTF_8));
    boolean ofPairs = this != XML_TABLE_COLUMN && args.type(2).dimensions() == 1;
    return args.prepared(
        argument,
        row,
        new Namespaces((ofPairs ? names.flatMap(XmlFunction::pair) : names).toList()));
  }

  /** The prefix and the URI in the text of an array; 22000 for another text. */
  private static Stream<String> pair(String text) {
    if (!text.startsWith("{")) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION, "the array of XML namespaces must have two dimensions");
    }
    return ArrayText.split(text, array(VARCHAR)).stream().flatMap(Stream::ofNullable);
  }

  /** Compiles paths that know some prefixes and URIs, which come in turns. */
  private record Namespaces(List<String> names) implements Preparation.OfText<XmlPath> {
    @Override
    public XmlPath read(String path) {
      return new XmlPath(path, names);
    }
  }

  private List<@Nullable String> column(Arguments args, int row) {
    XmlPath column = path(args, 3, row);
    boolean required = Objects.equals(args.boxed(5, row), 1L);
    List<@Nullable String> values = new ArrayList<>();
    for (Object item : selected(args, row)) {
      args.context().checkCancelled();
      if (item instanceof Node node) {
        List<?> found = column.select(node, args.context()::checkCancelled);
        if (found.isEmpty() && required) {
          throw new DatabaseException(
              SqlState.NULL_VALUE_NOT_ALLOWED,
              "the path " + args.string(3, row) + " of a NOT NULL column finds nothing");
        }
        values.add(found.isEmpty() ? null : cell(found, args.type(4)));
      }
    }
    return values;
  }

  private static String cell(List<?> found, DataType type) {
    if (type.equals(XML)) {
      return found.stream().map(XmlPath::markup).collect(Collectors.joining());
    } else if (found.size() > 1) {
      throw new DatabaseException(
          SqlState.CARDINALITY_VIOLATION, "the path of a column finds more than one value");
    } else if (type.isNumeric() && found.getFirst() instanceof Boolean flag) {
      return flag ? "1" : "0";
    }
    return XmlPath.string(found.getFirst());
  }
}
