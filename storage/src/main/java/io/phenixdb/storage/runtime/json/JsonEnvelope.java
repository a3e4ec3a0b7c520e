package io.phenixdb.storage.runtime.json;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A kind of JSON file that holds one record, with its format, its version and its checksum.
 *
 * @param member the name of the record in the file
 * @param remedy what to do about a damaged file
 */
public record JsonEnvelope(String format, long latestVersion, String member, String remedy) {
  /** Reads the bytes of a file. */
  @FunctionalInterface
  public interface Content {
    /** All of them. */
    byte[] read() throws IOException;
  }

  /** The members of a file, to which the caller may add. */
  public Map<String, Object> wrap(long version, Record value) {
    Map<String, Object> body = RecordJson.toJson(value);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", format);
    json.put("formatVersion", version);
    json.put("crc32c", JsonText.checksum(body));
    json.put(member, body);
    return json;
  }

  /** The members of a file; XX001 if it is of another kind, 0A000 if a newer release wrote it. */
  public Map<?, ?> read(Path file, Content content) {
    String text;
    try {
      text = new String(content.read(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "cannot read " + file + ": " + e.getMessage(), e);
    }
    if (!(JsonText.read(text, file.toString()) instanceof Map<?, ?> json)
        || !format.equals(json.get("format"))
        || !(json.get("formatVersion") instanceof Long version)) {
      throw damaged(file);
    }
    if (version > latestVersion) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "%s has format version %s, this release reads up to %s; open it with a newer release"
              .formatted(file, version, latestVersion));
    }
    return json;
  }

  /** The record among the members of a file; XX001 if it is damaged. */
  public <T extends Record> T unwrap(Path file, Map<?, ?> json, Class<T> type) {
    Object body = json.get(member);
    if (body == null || !Objects.equals(json.get("crc32c"), JsonText.checksum(body))) {
      throw damaged(file);
    }
    return RecordJson.fromJson(body, type, file.toString());
  }

  /** The error for a damaged file. */
  public DatabaseException damaged(Path file) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, file + " is damaged at offset 0; " + remedy);
  }
}
