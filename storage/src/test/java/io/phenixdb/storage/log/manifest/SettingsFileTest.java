package io.phenixdb.storage.log.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
  private static final String TEXT =
      "log_archive = \"/archive/münchen\"\r\ncheckpoint_log_bytes=70000000";

  @TempDir private Path folder;

  private SettingsFile.Settings read(String text, Charset charset) throws IOException {
    Files.write(folder.resolve(SettingsFile.NAME), text.getBytes(charset));
    return SettingsFile.read(new LocalDisk(), folder, OperationOptions.defaults());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileMayBeSavedWithAByteOrderMark(String charset) throws IOException {
    OperationOptions options = read("\ufeff" + TEXT, Charset.forName(charset)).current();
    assertEquals(Path.of("/archive/münchen"), options.logArchive());
    assertEquals(70_000_000, options.checkpointLogBytes());
  }

  @Test
  void textOfAnotherEncodingIsRefused() {
    DatabaseException error =
        assertThrows(DatabaseException.class, () -> read(TEXT, StandardCharsets.ISO_8859_1));
    assertEquals(SqlState.INVALID_ARGUMENT, error.state());
  }
}
