package io.phenixdb.executor.file;

import com.github.luben.zstd.ZstdInputStream;
import io.phenixdb.executor.operator.spill.SpillBytes;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A file that is read, perhaps compressed. Immutable.
 *
 * @param path on the machine on which the database runs; of an upload, only its name
 * @param upload the content of a file that a client has sent, or null
 */
public record SourceFile(Path path, @Nullable SpillBytes upload) {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int GZIP_MAGIC = 0x1F8B;
  private static final int ZSTANDARD_MAGIC = 0x28B5;

  /** How much larger text is than its compressed form, as a rule. */
  private static final int COMPRESSION = 4;

  /** A file of the machine on which the database runs. */
  public SourceFile(Path path) {
    this(path, null);
  }

  /** What EXPLAIN shows of files. */
  public static String describe(String format, List<SourceFile> files) {
    return format
        + " "
        + files.getFirst().path()
        + (files.size() == 1 ? "" : " and " + (files.size() - 1) + " more");
  }

  /** The file's name without its folder. */
  public String name() {
    return String.valueOf(path.getFileName());
  }

  /** Its size on disk; 0 for a pipe. */
  public long sizeBytes() {
    if (upload != null) {
      return upload.sizeBytes();
    }
    try {
      return Files.isRegularFile(path) ? Files.size(path) : 0;
    } catch (IOException e) {
      throw failed("reading", path, e);
    }
  }

  /** An estimate of the size of its content. */
  public long contentBytes() {
    String name = name().toLowerCase(Locale.ROOT);
    return sizeBytes() * (name.endsWith(".gz") || name.endsWith(".zst") ? COMPRESSION : 1);
  }

  /** Its size, time and kind; 58P01 when there is no such file, or a folder. */
  public BasicFileAttributes attributes() {
    try {
      BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
      if (!attributes.isDirectory()) {
        return attributes;
      }
    } catch (IOException e) {
      throw unopened(path, e);
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_FILE,
        "'" + path + "' is a folder; name a file, or several as in '" + path + "/*.csv'");
  }

  /** Opens the file as it is; 58P01 when there is none. */
  public SeekableByteChannel channel() {
    if (upload != null) {
      return upload.channel();
    }
    attributes();
    try {
      return FileChannel.open(path, StandardOpenOption.READ);
    } catch (IOException e) {
      throw unopened(path, e);
    }
  }

  private static DatabaseException unopened(Path path, IOException e) {
    return e instanceof NoSuchFileException
        ? new DatabaseException(
            SqlState.UNDEFINED_FILE,
            "there is no file '" + path.toAbsolutePath() + "' where the database runs",
            e)
        : failed("opening", path, e);
  }

  /** The content, which the first bytes tell to be compressed or not. The caller closes it. */
  public InputStream open(FileOptions options) {
    return content(channel(), options);
  }

  /** The content behind a channel, which is closed with it. */
  public InputStream content(SeekableByteChannel channel, FileOptions options) {
    try {
      return decompressed(Channels.newInputStream(channel), options);
    } catch (IOException e) {
      try (channel) {
        throw failed("reading", path, e);
      } catch (IOException unclosed) {
        throw failed("closing", path, unclosed);
      }
    }
  }

  private static InputStream decompressed(InputStream raw, FileOptions options) throws IOException {
    String compression = options.text(FileOption.COMPRESSION);
    if (compression != null && compression.equalsIgnoreCase("none")) {
      return raw;
    }
    PushbackInputStream in = new PushbackInputStream(raw, 2);
    byte[] first = in.readNBytes(2);
    in.unread(first);
    int magic = first.length < 2 ? 0 : ((first[0] & 0xFF) << 8) | (first[1] & 0xFF);
    return switch (magic) {
      case GZIP_MAGIC -> new GZIPInputStream(in, BUFFER_BYTES);
      case ZSTANDARD_MAGIC -> new ZstdInputStream(new BufferedInputStream(in, BUFFER_BYTES));
      default -> in;
    };
  }

  /** The error of a statement whose thread was interrupted, which closes the file that it reads. */
  public static DatabaseException interrupted() {
    return new DatabaseException(
        SqlState.QUERY_CANCELED, "the statement was cancelled: its thread was interrupted");
  }

  /** The error that stands for a failure of the file system. */
  public static DatabaseException failed(String what, Path path, IOException cause) {
    if (cause instanceof ClosedByInterruptException) {
      return interrupted();
    }
    return DiskFailure.of(what + " '" + path + "' failed", cause);
  }

  /** Closes what reads this file. */
  public void close(Closeable reader) {
    try {
      reader.close();
    } catch (IOException e) {
      throw failed("closing", path, e);
    }
  }
}
