package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/** XML. The key is the text as it was written, in UTF-8. */
final class XmlCodec implements TypeCodec {
  private static final Pattern ENCODING = Pattern.compile("\\sencoding\\s*=\\s*[\"'][^\"']*[\"']");
  private static final Pattern DEFAULT =
      Pattern.compile("<\\?xml\\s+version\\s*=\\s*[\"']1\\.0[\"']\\s*\\?>");

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    return XmlText.checked(text, false);
  }

  /** The declared encoding need not be the client's, so PostgreSQL leaves it out. */
  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    String text = XmlText.decode(value);
    if (!output.isPostgres()) {
      return text;
    }
    String declaration = ENCODING.matcher(XmlText.declaration(text)).replaceFirst("");
    String body = XmlText.body(text);
    return DEFAULT.matcher(declaration).matches()
        ? body.substring(body.startsWith("\n") ? 1 : 0)
        : declaration + body;
  }

  @Override
  public String castText(byte[] value, DataType to) {
    return XmlText.decode(value);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.text(text(value, type, TextOutput.postgres(ZoneOffset.UTC)));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return in.text(in.remaining());
  }
}
