package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.OperationSetting;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The file {@code settings.properties} in a database directory: lines of {@code name = value}, and
 * {@code #} for comments. Written by people, read at opening. Stateless.
 */
public final class SettingsFile {
  /** Its name in the database directory. */
  public static final String NAME = "settings.properties";

  private static final Set<String> OPERATIONS =
      Arrays.stream(OperationSetting.values())
          .map(OperationSetting::label)
          .collect(Collectors.toUnmodifiableSet());

  private SettingsFile() {}

  /**
   * What the files of a directory say.
   *
   * @param given the options with what people have written
   * @param written the settings that they have written
   * @param kept the values of {@link KeptSettings}
   * @param current the options with both
   */
  public record Settings(
      OperationOptions given,
      Set<OperationSetting> written,
      Map<String, String> kept,
      OperationOptions current) {

    /** Those of a database without files, on a server with some values. */
    public static Settings of(OperationOptions options, Map<String, String> server) {
      return new Settings(options, Set.of(), Map.of(), inherit(options, server, Path.of("")));
    }
  }

  /**
   * The settings of a directory.
   *
   * @param options what holds where the files say nothing
   * @throws DatabaseException 22023 naming file and line for a name or value that means nothing
   */
  public static Settings read(Disk disk, Path directory, OperationOptions options) {
    return read(disk, directory, options, Map.of());
  }

  /** Reads the settings of a database that inherits what ALTER SYSTEM has set on its server. */
  public static Settings read(
      Disk disk, Path directory, OperationOptions options, Map<String, String> server) {
    Reader given = new Reader(options, directory);
    Set<OperationSetting> written = EnumSet.noneOf(OperationSetting.class);
    lines(
        disk,
        directory.resolve(NAME),
        (name, value) -> {
          given.set(name, unquoted(value));
          written.add(OperationSetting.named(name));
        });
    Reader current = new Reader(inherit(given.options, server, directory), directory);
    for (String prefix : List.of("", EngineSettings.OF_DATABASE)) {
      lines(
          disk,
          directory.resolve(KeptSettings.NAME),
          (name, value) -> {
            if (name.startsWith(prefix) && OPERATIONS.contains(name.substring(prefix.length()))) {
              current.set(name.substring(prefix.length()), value);
            }
          });
    }
    return new Settings(
        given.options, written, KeptSettings.read(disk, directory), current.options);
  }

  private static OperationOptions inherit(
      OperationOptions options, Map<String, String> server, Path directory) {
    Reader reader = new Reader(options, directory);
    for (OperationSetting setting : OperationSetting.values()) {
      if (!setting.isOfServer() && server.get(setting.label()) instanceof String value) {
        reader.set(setting.label(), value);
      }
    }
    return reader.options;
  }

  /**
   * The options as they are, but for what reading needs to know, with what ALTER SYSTEM has set for
   * others than the engine.
   */
  public static Settings forReading(
      Disk disk, Path directory, OperationOptions options, Map<String, String> server) {
    Settings all = read(disk, directory, options, server);
    OperationOptions heeded =
        options.withRemote(all.current().remote()).withEncryptionKey(all.current().encryptionKey());
    return new Settings(heeded, Set.of(), all.kept(), heeded);
  }

  /** Options to which a file adds. */
  private static final class Reader {
    private OperationOptions options;
    private final Path directory;

    Reader(OperationOptions options, Path directory) {
      this.options = options;
      this.directory = directory;
    }

    void set(String name, String value) {
      options = OperationSetting.named(name).set(options, value, directory);
    }
  }

  /** Hands over the names and values of a file, if there is one. */
  static void lines(Disk disk, Path file, BiConsumer<String, String> consumer) {
    if (!disk.exists(file)) {
      return;
    }
    List<String> lines;
    try (BufferedReader text = new BufferedReader(new TextInput(disk.stream(file)))) {
      lines = text.readAllLines();
    } catch (TextInput.UnreadableTextException e) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "cannot read " + file + ": " + e.getMessage(), e);
    }
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          accept(line, consumer);
        } catch (DatabaseException | IllegalArgumentException e) {
          throw new DatabaseException(
              SqlState.INVALID_ARGUMENT, file + " line " + (i + 1) + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private static void accept(String line, BiConsumer<String, String> consumer) {
    int equals = line.indexOf('=');
    if (equals < 1) {
      throw new IllegalArgumentException("\"" + line + "\" is no setting; write name = value");
    }
    consumer.accept(line.substring(0, equals).strip(), line.substring(equals + 1).strip());
  }

  /** A value without the quotes that other formats want around it. */
  private static String unquoted(String written) {
    boolean quoted =
        written.length() > 1
            && (written.charAt(0) == '"' || written.charAt(0) == '\'')
            && written.charAt(written.length() - 1) == written.charAt(0);
    return quoted ? written.substring(1, written.length() - 1) : written;
  }
}
