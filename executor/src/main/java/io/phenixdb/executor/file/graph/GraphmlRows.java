package io.phenixdb.executor.file.graph;

import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The elements of one name of a GraphML file, with their data. Confined to one thread. */
final class GraphmlRows implements FileRows {
  private final SourceFile file;
  private final InputStream in;
  private final XMLStreamReader xml;
  private final String element;
  private final List<String> columns;

  /** A declared attribute. */
  private record Key(String name, DataType type) {}

  private final Map<String, Key> keys = new LinkedHashMap<>();
  private final Map<String, String> defaults = new HashMap<>();

  /** The texts of the current element, by column name. */
  private Map<String, String> row = Map.of();

  /**
   * Opens a file.
   *
   * @param element node or edge
   * @param columns their names in the file
   */
  GraphmlRows(SourceFile file, FileOptions options, String element, List<String> columns) {
    this.file = file;
    this.element = element;
    this.columns = columns;
    this.in = file.open(options);
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    // A file must not make the server read others.
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      this.xml = factory.createXMLStreamReader(in);
    } catch (XMLStreamException e) {
      throw bad(e);
    }
  }

  /** The attributes of the element that were declared before its first one, with their types. */
  Map<String, DataType> keys() {
    Map<String, DataType> types = new LinkedHashMap<>();
    keys.values().forEach(key -> types.put(key.name(), key.type()));
    return types;
  }

  @Override
  public boolean next() {
    try {
      while (xml.hasNext()) {
        if (xml.next() != XMLStreamConstants.START_ELEMENT) {
          continue;
        }
        if (xml.getLocalName().equals("key")) {
          declare();
        } else if (xml.getLocalName().equals(element)) {
          readElement();
          return true;
        }
      }
      return false;
    } catch (XMLStreamException e) {
      throw bad(e);
    }
  }

  private void declare() throws XMLStreamException {
    String id = attribute("id");
    String scope = attribute("for");
    if (!scope.isEmpty() && !scope.equals("all") && !scope.equals(element)) {
      return;
    }
    String name = attribute("attr.name");
    DataType type =
        switch (attribute("attr.type")) {
          case "boolean" -> DataType.BOOLEAN;
          case "int" -> DataType.INTEGER;
          case "long" -> DataType.BIGINT;
          case "float" -> DataType.REAL;
          case "double" -> DataType.DOUBLE;
          default -> DataType.VARCHAR;
        };
    keys.put(id, new Key(name.isEmpty() ? id : name, type));
    while (xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement() && xml.getLocalName().equals("default")) {
        defaults.put(keys.get(id).name(), xml.getElementText());
      }
    }
  }

  private void readElement() throws XMLStreamException {
    Map<String, String> values = new HashMap<>(defaults);
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      values.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
    }
    int depth = 1;
    while (depth > 0) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT) {
        depth--;
      } else if (event == XMLStreamConstants.START_ELEMENT) {
        Key key = xml.getLocalName().equals("data") ? keys.get(attribute("key")) : null;
        if (key != null) {
          values.put(key.name(), xml.getElementText());
        } else {
          depth++;
        }
      }
    }
    row = values;
  }

  private String attribute(String name) {
    String value = xml.getAttributeValue(null, name);
    return value == null ? "" : value;
  }

  @Override
  public void append(int field, ColumnBuilder column) {
    String text = row.get(columns.get(field));
    if (text == null || (text.isBlank() && !column.type().isCharacter())) {
      column.appendNull();
      return;
    }
    try {
      BoxedValues.append(column, CastText.parse(text, column.type(), ZoneOffset.UTC));
    } catch (DatabaseException e) {
      throw new DatabaseException(
          e.state(),
          "line "
              + xml.getLocation().getLineNumber()
              + " of "
              + file.name()
              + ", "
              + columns.get(field)
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private DatabaseException bad(XMLStreamException e) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        file.name() + " is no GraphML: " + String.valueOf(e.getMessage()).replace('\n', ' '),
        e);
  }

  @Override
  public void close() {
    try {
      xml.close();
      in.close();
    } catch (XMLStreamException e) {
      throw bad(e);
    } catch (IOException e) {
      throw SourceFile.failed("closing", file.path(), e);
    }
  }
}
