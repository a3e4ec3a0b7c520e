package io.phenixdb.cluster;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Spare copies of the two small files in which Ratis keeps a node's term and vote, and the list of
 * nodes. When it cannot write one, as on a full disk, it puts an empty file in its place, and would
 * never start again.
 *
 * <p>A copy may be a moment old. That is harmless for the list, because newer versions are in the
 * log. The node may have voted since, and must not vote twice in a term. It therefore skips to a
 * much later term, which costs one election. Confined to one thread at a time.
 */
final class RaftMetadataBackup {
  static final String VOTE = "raft-meta";
  static final String NODES = "raft-meta.conf";

  private static final String SPARE = ".spare";
  private static final long TERMS_SKIPPED = 1_000;

  private final Path folder;

  /** What each file looked like when it was last compared with its copy. */
  private final Map<String, Version> kept = new HashMap<>();

  private record Version(@Nullable Object file, FileTime modified, long sizeBytes) {}

  /** Those of a log, by its folder. */
  RaftMetadataBackup(Path log) {
    this.folder = log.resolve("current");
  }

  private byte @Nullable [] read(String name) throws IOException {
    try {
      return Files.readAllBytes(folder.resolve(name));
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  private void write(String name, byte[] content) throws IOException {
    DurableFiles.replace(new LocalDisk(), folder.resolve(name), content);
  }

  /**
   * Copies what has changed; called every moment while the log is open.
   *
   * @throws IOException also when a file has been emptied
   */
  void keep() throws IOException {
    for (String name : List.of(VOTE, NODES)) {
      Version version = version(name);
      if (version == null || version.equals(kept.get(name))) {
        continue;
      }
      byte[] content = read(name);
      if (content != null && content.length == 0) {
        throw new IOException(folder.resolve(name) + " could not be written; is the disk full?");
      } else if (content != null && !Arrays.equals(content, read(name + SPARE))) {
        write(name + SPARE, content);
      }
      kept.put(name, version);
    }
  }

  private @Nullable Version version(String name) throws IOException {
    try {
      BasicFileAttributes file =
          Files.readAttributes(folder.resolve(name), BasicFileAttributes.class);
      return new Version(file.fileKey(), file.lastModifiedTime(), file.size());
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Fills files that were emptied; called before the log is opened. */
  void restore() throws IOException {
    if (isEmptied(NODES)) {
      byte[] spare = read(NODES + SPARE);
      if (spare == null) {
        Files.delete(folder.resolve(NODES));
      } else {
        write(NODES, spare);
      }
    }
    if (isEmptied(VOTE)) {
      String later = "term=" + (spareTerm() + TERMS_SKIPPED) + "\nvotedFor=\n";
      write(VOTE + SPARE, later.getBytes(StandardCharsets.UTF_8));
      write(VOTE, later.getBytes(StandardCharsets.UTF_8));
    }
  }

  private boolean isEmptied(String name) throws IOException {
    return read(name) instanceof byte[] content && content.length == 0;
  }

  /** Without a copy the node has never been asked for anything. */
  private long spareTerm() throws IOException {
    Properties spare = new Properties();
    if (read(VOTE + SPARE) instanceof byte[] content) {
      spare.load(new ByteArrayInputStream(content));
    }
    return Long.parseLong(spare.getProperty("term", "0"));
  }
}
