package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptEncodingTest {
  private static List<String> statements(byte[] script) throws IOException {
    ScriptEncoding encoding = new ScriptEncoding(new ByteArrayInputStream(script));
    ScriptLines lines = new ScriptLines(encoding.text());
    ScriptReader reader = new ScriptReader();
    List<String> texts = new ArrayList<>();
    for (String line = lines.next(); line != null; line = lines.next()) {
      for (ScriptReader.Statement statement : reader.feed(line)) {
        encoding.follow(statement);
        texts.add(statement.text());
      }
    }
    return texts;
  }

  @Test
  void theEncodingChangesFromTheNextLineOn() throws IOException {
    String script =
        "SET client_encoding = 'LATIN1';\nSELECT 'Ã©ë';\nSET NAMES 'UTF8';\nSELECT 'Ã©';\n";
    List<String> read = statements(script.getBytes(StandardCharsets.ISO_8859_1));
    assertEquals(List.of("SELECT 'Ã©ë'", "SELECT 'é'"), List.of(read.get(1), read.get(3)));
  }

  @Test
  void aByteOrderMarkCountsMore() throws IOException {
    String script = "\uFEFFSET client_encoding = 'LATIN1';\nSELECT 'é';\n";
    assertEquals("SELECT 'é'", statements(script.getBytes(StandardCharsets.UTF_8)).get(1));
    assertEquals("SELECT 'é'", statements(script.getBytes(StandardCharsets.UTF_16LE)).get(1));
  }

  @Test
  void withoutTheSettingOtherBytesAreRefused() {
    byte[] script = "SELECT 'ë';\n".getBytes(StandardCharsets.ISO_8859_1);
    assertThrows(
        CharacterCodingException.class,
        () -> new ScriptEncoding(new ByteArrayInputStream(script)).check());
  }
}
