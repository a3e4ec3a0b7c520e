package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.Sha256;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;

/**
 * Master keys in a text file, one a line, the newest last: 32 bytes in Base64 or hexadecimal. Lines
 * that begin with {@code #} are comments. A key is called by the beginning of its SHA-256.
 */
final class KeyFile implements MasterKeys {
  private static final String MAKE = "openssl rand -base64 32 >> ";
  private static final int NAME_BYTES = 8;

  private final Path file;
  private final List<MasterKey> keys;

  private record MasterKey(String name, SecretKeySpec key) {}

  private KeyFile(Path file, List<MasterKey> keys) {
    this.file = file;
    this.keys = keys;
  }

  /**
   * Reads the keys of a file.
   *
   * @throws DatabaseException 58P01 when there is none, 22023 naming the line that is no key
   */
  static KeyFile read(Path file) {
    List<String> lines;
    try {
      lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      throw new DatabaseException(
          SqlState.UNDEFINED_FILE,
          "there is no key file "
              + file
              + "; name the file that has the key as encryption_key, or make it, if no database needs"
              + " it yet, with: "
              + MAKE
              + file,
          e);
    } catch (IOException e) {
      throw DiskFailure.of("cannot read the key file " + file, e);
    }
    List<MasterKey> keys = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        keys.add(key(file, i + 1, line));
      }
    }
    if (keys.isEmpty()) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the key file " + file + " has no key; add one with: " + MAKE + file);
    }
    return new KeyFile(file, List.copyOf(keys));
  }

  private static MasterKey key(Path file, int line, String text) {
    byte[] bytes = new byte[0];
    try {
      bytes =
          text.length() == 2 * DataKey.BYTES
              ? HexFormat.of().parseHex(text)
              : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      bytes = new byte[0]; // What it says must not be told: it may be a key all the same.
    }
    if (bytes.length != DataKey.BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "line "
              + line
              + " of the key file "
              + file
              + " is no key: write 32 bytes in Base64 or hexadecimal, as this does: "
              + MAKE
              + file);
    }
    return new MasterKey(name(bytes), new SecretKeySpec(bytes, "AES"));
  }

  private static String name(byte[] key) {
    byte[] digest = Sha256.digest().digest(key);
    return HexFormat.of().formatHex(digest, 0, NAME_BYTES);
  }

  @Override
  public String location() {
    return file.toAbsolutePath().normalize().toString();
  }

  @Override
  public WrappedKey wrap(DataKey key) {
    MasterKey newest = keys.getLast();
    long number = ByteBuffer.wrap(DataKey.randomBytes(Long.BYTES)).getLong();
    byte[] out = new byte[Long.BYTES + DataKey.BYTES + Sealing.TAG_BYTES];
    ByteBuffer.wrap(out).putLong(number);
    new Sealing(newest.key())
        .seal(number, key.id(), NOTHING, Piece.of(key.bytes()), out, Long.BYTES);
    return new WrappedKey(key.id(), newest.name(), Base64.getEncoder().encodeToString(out));
  }

  private static final byte[] NOTHING = new byte[0];

  @Override
  public DataKey unwrap(WrappedKey wrapped) {
    for (MasterKey key : keys) {
      if (key.name().equals(wrapped.masterKey())) {
        return unwrap(wrapped, key);
      }
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "master key "
            + wrapped.masterKey()
            + " is needed, but "
            + file
            + " has "
            + keys.stream().map(MasterKey::name).collect(Collectors.joining(", "))
            + "; add the line with that key, or name the file that has it as encryption_key");
  }

  private static DataKey unwrap(WrappedKey wrapped, MasterKey key) {
    byte[] bytes = {};
    try {
      bytes = Base64.getDecoder().decode(wrapped.wrapped());
    } catch (IllegalArgumentException e) {
      bytes = new byte[0]; // As damaged as one that cannot be opened.
    }
    byte[] out = new byte[DataKey.BYTES];
    int id = (int) wrapped.id();
    if (bytes.length != Long.BYTES + DataKey.BYTES + Sealing.TAG_BYTES
        || !new Sealing(key.key())
            .open(
                ByteBuffer.wrap(bytes).getLong(),
                id,
                NOTHING,
                new Piece(bytes, Long.BYTES, bytes.length - Long.BYTES),
                out,
                0)) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "data key "
              + wrapped.id()
              + " in "
              + EncryptionFile.NAME
              + " is damaged at offset 0; restore that file from a backup");
    }
    return new DataKey(id, out);
  }

  @Override
  public KeyParts parts() {
    return new KeyParts(file.resolveSibling(file.getFileName() + ".schemas"));
  }

  @Override
  public String howToAdd() {
    return "add one with: " + MAKE + file;
  }
}
