package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.wire.Codec;
import io.phenixdb.storage.shard.wire.Codecs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The messages between nodes keep the layout and the bytes of the releases that wrote the files.
 */
class ReleasedWireTest {
  private static final String ADVICE =
      " (see 'Changing a message' in docs/formats/shard-protocol.md)";

  private final WireLayout layout = new WireLayout();

  @Test
  void methodsRecordsAndTagsKeepTheirLayout() throws IOException {
    released("a6149935-layout")
        .forEach((key, text) -> {
          List<String> current = layout.entries().get(key);
          assertNotNull(current, key + ADVICE);
          if (key.startsWith("tags ") || key.startsWith("json ")) {
            List<String> lost = new ArrayList<>(List.of(text.split(" ")));
            lost.removeAll(current);
            assertEquals("", String.join(" ", lost), "missing from " + key + ADVICE);
          } else {
            assertEquals(text, String.join(" ", current), key + ADVICE);
          }
        });
  }

  @Test
  void releasedValuesAreDecodedAndEncodedToTheSameBytes() throws IOException {
    released("7e9813f1-bytes")
        .forEach((type, hex) -> {
          Codec codec = layout.codec(type);
          Object value =
              codec.read(
                  new ByteReader(HexFormat.of().parseHex(hex), type), CatalogVersion.empty());
          ByteWriter out = new ByteWriter(64);
          codec.write(value, out, CatalogVersion.empty());
          assertEquals(hex, HexFormat.of().formatHex(out.toByteArray()), type + ADVICE);
        });
  }

  @Test
  void everyRemoteMethodHasAnId() {
    assertEquals(List.of(), layout.methodsWithoutId());
  }

  private sealed interface Message {}

  private enum Mode {
    @WireName("B")
    RENAMED
  }

  @WireName("A")
  private record Renamed(@NotSent int added, Mode mode, @NotSent String note) implements Message {}

  @Test
  void annotationsKeepRenamesAndNewComponentsOffTheWire() {
    Codecs codecs = new Codecs();
    byte[] bytes =
        codecs.encode(Message.class, new Renamed(5, Mode.RENAMED, "x"), CatalogVersion.empty());
    assertEquals("01014101010142", HexFormat.of().formatHex(bytes));
    assertEquals(
        new Renamed(0, Mode.RENAMED, null),
        codecs.decode(Message.class, bytes, CatalogVersion.empty()));
  }

  private static Map<String, String> released(String kind) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    try (InputStream in =
        ReleasedWireTest.class.getResourceAsStream("/released/wire-" + kind + ".txt")) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split(": ?", 2))
          .forEach(parts -> entries.put(parts[0], parts[1]));
    }
    assertFalse(entries.isEmpty());
    return entries;
  }
}
