package io.phenixdb.executor.session.group;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A small file of a server, which holds one record or is absent. It is replaced durably and as a
 * whole. Immutable.
 */
record NoteFile<T extends Record>(Path path, JsonEnvelope envelope, Class<T> type) {
  /** The record, or null without a file; XX001 if that is damaged. */
  @Nullable T read() {
    return Files.exists(path)
        ? envelope.unwrap(path, envelope.read(path, () -> Files.readAllBytes(path)), type)
        : null;
  }

  void write(T note) {
    String text = JsonText.write(envelope.wrap(envelope.latestVersion(), note));
    try {
      DurableFiles.replace(new LocalDisk(), path, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + path, e);
    }
  }

  void delete() {
    try {
      Files.deleteIfExists(path);
      new LocalDisk().syncFolder(Objects.requireNonNull(path.toAbsolutePath().getParent()));
    } catch (IOException e) {
      throw DiskFailure.of("cannot delete " + path, e);
    }
  }
}
