package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.phenixdb.executor.file.Encodings;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the elements of a top-level JSON array, or over consecutive values as in JSON
 * Lines. Confined to one thread.
 */
final class JsonRecords implements AutoCloseable {
  private static final ObjectReader JSON =
      JsonMapper.builder()
          .addModule(ExactJson.module())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
          .build()
          .readerFor(JsonNode.class);

  private final SourceFile file;
  private final MappingIterator<JsonNode> values;

  /** Opens a file; 58P01 when there is none. */
  JsonRecords(SourceFile file, FileOptions options) {
    this.file = file;
    try {
      this.values = JSON.readValues(new TextInput(file.open(options), Encodings.of(options)));
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** The next value, or null at the end. */
  @Nullable JsonNode next() {
    try {
      return values.hasNextValue() ? values.nextValue() : null;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** One-based line behind the last value. */
  long line() {
    return values.getCurrentLocation().getLineNr();
  }

  private DatabaseException failed(IOException e) {
    if (e instanceof JsonProcessingException wrong) {
      JsonLocation place = wrong.getLocation();
      return new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          file.name()
              + " is no JSON"
              + (place == null
                  ? ""
                  : " at line " + place.getLineNr() + ", column " + place.getColumnNr())
              + ": "
              + wrong.getOriginalMessage(),
          e);
    }
    return e instanceof java.nio.charset.CharacterCodingException
        ? new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT, file.name() + ": " + e.getMessage(), e)
        : SourceFile.failed("reading", file.path(), e);
  }

  @Override
  public void close() {
    file.close(values);
  }
}
