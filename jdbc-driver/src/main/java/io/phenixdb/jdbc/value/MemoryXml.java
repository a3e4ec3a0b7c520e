package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLXML;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.transform.Result;
import javax.xml.transform.Source;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMResult;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.sax.SAXResult;
import javax.xml.transform.sax.SAXSource;
import javax.xml.transform.sax.SAXTransformerFactory;
import javax.xml.transform.sax.TransformerHandler;
import javax.xml.transform.stax.StAXResult;
import javax.xml.transform.stax.StAXSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import org.jspecify.annotations.Nullable;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An XML value held by the client. It is written at most once. Confined to a thread. */
public final class MemoryXml implements SQLXML {
  /** Null before the value is written. */
  private @Nullable Content content;

  private boolean freed;

  /** Gives the text, which the caller may write after it has got the means. */
  private interface Content {
    @Nullable String text() throws TransformerException;
  }

  /** A value to be written. */
  public MemoryXml() {}

  MemoryXml(String text) {
    content = () -> text;
  }

  private void checkOpen() throws SQLException {
    if (freed) {
      throw SqlErrors.closed("XML value");
    }
  }

  private void write(Content given) throws SQLException {
    checkOpen();
    if (content != null) {
      throw SqlErrors.of("55000", "the XML value has been written already");
    }
    content = given;
  }

  @Override
  public void free() {
    freed = true;
    content = null;
  }

  @Override
  public @Nullable String getString() throws SQLException {
    checkOpen();
    if (content == null) {
      throw SqlErrors.of("55000", "the XML value has not been written yet");
    }
    try {
      return content.text();
    } catch (TransformerException e) {
      throw invalid(e);
    }
  }

  private static SQLException invalid(Exception cause) {
    return SqlErrors.of("2200M", "invalid XML document: " + cause.getMessage(), cause);
  }

  @Override
  public @Nullable InputStream getBinaryStream() throws SQLException {
    String text = getString();
    return text == null ? null : new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public @Nullable Reader getCharacterStream() throws SQLException {
    String text = getString();
    return text == null ? null : new StringReader(text);
  }

  @Override
  @SuppressWarnings("unchecked") // Without a class, the driver chooses the type.
  public <T extends Source> @Nullable T getSource(@Nullable Class<T> wanted) throws SQLException {
    Reader text = getCharacterStream();
    try {
      return text == null ? null : (T) source(wanted == null ? DOMSource.class : wanted, text);
    } catch (ParserConfigurationException | SAXException | IOException | XMLStreamException e) {
      throw invalid(e);
    }
  }

  /** The parsers take no DTD, through which a stored value could read the client's files. */
  private static Source source(Class<?> wanted, Reader text)
      throws SQLException,
          ParserConfigurationException,
          SAXException,
          IOException,
          XMLStreamException {
    String noDoctype = "http://apache.org/xml/features/disallow-doctype-decl";
    if (wanted == StreamSource.class) {
      return new StreamSource(text);
    } else if (wanted == DOMSource.class) {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
      factory.setFeature(noDoctype, true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return new DOMSource(builder.parse(new InputSource(text)));
    } else if (wanted == SAXSource.class) {
      SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
      factory.setFeature(noDoctype, true);
      return new SAXSource(factory.newSAXParser().getXMLReader(), new InputSource(text));
    } else if (wanted == StAXSource.class) {
      XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
      factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
      factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
      return new StAXSource(factory.createXMLStreamReader(text));
    }
    throw SqlErrors.unsupported("an XML source of class " + wanted.getName());
  }

  @Override
  public void setString(@Nullable String text) throws SQLException {
    write(() -> text);
  }

  @Override
  public OutputStream setBinaryStream() throws SQLException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    write(() -> bytes.toString(StandardCharsets.UTF_8));
    return bytes;
  }

  @Override
  public Writer setCharacterStream() throws SQLException {
    StringWriter text = new StringWriter();
    write(text::toString);
    return text;
  }

  @Override
  @SuppressWarnings("unchecked") // Without a class, the driver chooses the type.
  public <T extends Result> T setResult(@Nullable Class<T> wanted) throws SQLException {
    try {
      return (T) result(wanted == null ? DOMResult.class : wanted);
    } catch (TransformerException | XMLStreamException e) {
      throw invalid(e);
    }
  }

  private Result result(Class<?> wanted)
      throws SQLException, TransformerException, XMLStreamException {
    SAXTransformerFactory transformers =
        (SAXTransformerFactory) TransformerFactory.newDefaultInstance();
    if (wanted == StreamResult.class) {
      return new StreamResult(setCharacterStream());
    } else if (wanted == DOMResult.class) {
      DOMResult tree = new DOMResult();
      write(() -> {
        StringWriter text = new StringWriter();
        transformers
            .newTransformer()
            .transform(new DOMSource(tree.getNode()), new StreamResult(text));
        return text.toString();
      });
      return tree;
    } else if (wanted == SAXResult.class) {
      TransformerHandler handler = transformers.newTransformerHandler();
      handler.setResult(new StreamResult(setCharacterStream()));
      return new SAXResult(handler);
    } else if (wanted == StAXResult.class) {
      return new StAXResult(
          XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(setCharacterStream()));
    }
    throw SqlErrors.unsupported("an XML result of class " + wanted.getName());
  }
}
