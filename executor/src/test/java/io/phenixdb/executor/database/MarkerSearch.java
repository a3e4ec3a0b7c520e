package io.phenixdb.executor.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.luben.zstd.ZstdInputStream;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Searches the files of a database or a backup for a marker, decrypted and decompressed. */
final class MarkerSearch {
  /** Keys and terms store their first bytes apart, so only the end of the secret is sought. */
  private static final String MARKER = "wuxqzolamkj";

  static final String SECRET = "zyxzyxzyx" + MARKER;

  private static final String ZSTD_MAGIC = "\u0028\u00B5\u002F\u00FD";

  private MarkerSearch() {}

  /** The folders and files directly in a folder that hold the marker. */
  static Set<String> holders(Path root) throws IOException {
    Set<String> found = new TreeSet<>();
    files(root).forEach(file -> found.add(root.relativize(file).getName(0).toString()));
    return found;
  }

  /** The files that hold the marker. */
  static Set<Path> files(Path root) throws IOException {
    Encryption encryption = Encryption.found(new LocalDisk(), root, "", false);
    Set<Path> found = new TreeSet<>();
    search(root, encryption, found);
    return found;
  }

  /** Background work may delete a file meanwhile, which then holds nothing. */
  private static void search(Path path, Encryption encryption, Set<Path> found) throws IOException {
    try {
      if (Files.isDirectory(path)) {
        try (Stream<Path> entries = Files.list(path)) {
          for (Path entry : entries.toList()) {
            search(entry, encryption, found);
          }
        }
      } else if (holdsMarker(
          encryption.isOn() ? decrypted(path, encryption) : Files.readAllBytes(path))) {
        found.add(path);
      }
    } catch (NoSuchFileException e) {
      if (Files.exists(path)) {
        throw e;
      }
    }
  }

  /** The stored bytes, followed by all that can be decrypted in them. */
  private static byte[] decrypted(Path file, Encryption encryption) throws IOException {
    byte[] stored = Files.readAllBytes(file);
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    plain.writeBytes(stored);
    if (file.toString().endsWith(".log")) {
      LogReader.readFile(
          encryption.disk(),
          file,
          frame -> {
            plain.writeBytes(encryption.open(frame.content()).payload());
            return true;
          });
    } else if (file.toString().endsWith(".cq4")) {
      addEntries(stored, encryption, plain);
    } else {
      try (InputStream in = encryption.disk().stream(file)) {
        in.transferTo(plain);
      }
    }
    return plain.toByteArray();
  }

  /** An entry of the journal is a length, the inverted checksum and the sealed content. */
  private static void addEntries(
      byte[] stored, Encryption encryption, ByteArrayOutputStream plain) {
    ByteBuffer in = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
    for (int at = 0; at + 8 < stored.length; at += 4) {
      int length = in.getInt(at) - 4;
      if (length > 16 && length < 2 << 20 && at + 8 + length <= stored.length) {
        CRC32C crc = new CRC32C();
        crc.update(stored, at + 8, length);
        if (~(int) crc.getValue() == in.getInt(at + 4)) {
          plain.writeBytes(
              encryption.openEntry(Arrays.copyOfRange(stored, at + 8, at + 8 + length)));
        }
      }
    }
  }

  private static boolean holdsMarker(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    StringBuilder unpacked = new StringBuilder();
    for (int at = text.indexOf(ZSTD_MAGIC); at >= 0; at = text.indexOf(ZSTD_MAGIC, at + 1)) {
      try (InputStream frame =
          new ZstdInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at))) {
        byte[] piece = new byte[1 << 16];
        for (int length = frame.read(piece); length > 0; length = frame.read(piece)) {
          unpacked.append(new String(piece, 0, length, ISO_8859_1));
        }
      } catch (IOException _) {
        // What follows a frame is no frame.
      }
    }
    return text.contains(MARKER) || unpacked.indexOf(MARKER) >= 0;
  }
}
