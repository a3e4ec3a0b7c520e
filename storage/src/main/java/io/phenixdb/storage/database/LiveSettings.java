package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.OperationSetting;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.ReadOnlyLog;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.KeptSettings;
import io.phenixdb.storage.log.manifest.SettingsFile;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.journal.JournalFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of an open database; parts that follow them ask for {@link #current} each time. */
final class LiveSettings implements EngineSettings {
  private static final Logger LOGGER = LoggerFactory.getLogger(LiveSettings.class);

  private final StorageOptions options;
  private final @Nullable DatabaseDirectory directory;
  private final SettingsFile.Settings read;
  private final boolean approximateJoins;
  private volatile OperationOptions current;
  private volatile Map<String, String> stored;
  private volatile int engines = 1;

  /**
   * Settings of a database.
   *
   * @param options those that the engine runs with
   * @param directory null in memory, where values are kept as long as the database is open
   */
  LiveSettings(
      StorageOptions options,
      @Nullable DatabaseDirectory directory,
      SettingsFile.Settings read,
      boolean approximateJoins) {
    this.approximateJoins = approximateJoins;
    this.options = options;
    this.directory = directory;
    this.read = read;
    this.current = options.operations();
    this.stored = Map.copyOf(read.kept());
  }

  @Override
  public OperationOptions current() {
    return current;
  }

  /** Says how many engines share these settings. */
  void sharedBy(int count) {
    engines = count;
  }

  /** Each engine's part of the block cache; 0 where that is sized automatically. */
  long blockCacheBytesOfShard() {
    return Math.ceilDiv(current.blockCacheBytes(), engines);
  }

  @Override
  public OperationOptions given() {
    return read.given();
  }

  @Override
  public Set<OperationSetting> written() {
    return read.written();
  }

  @Override
  public Map<String, String> kept() {
    return KeptSettings.effective(options.serverSettings(), stored);
  }

  @Override
  public Map<String, String> stored() {
    return stored;
  }

  /**
   * What its files and its server set, for a restored copy. It must not write to this database's
   * archive, and its encryption names the master keys itself.
   */
  Map<String, String> ofCopy() {
    Map<String, String> values = new HashMap<>();
    written().forEach(setting -> values.put(setting.label(), setting.get(given())));
    values.putAll(options.serverSettings());
    values.putAll(stored);
    values.remove(OperationSetting.LOG_ARCHIVE.label());
    values.remove(OF_DATABASE + OperationSetting.LOG_ARCHIVE.label());
    values.remove(OperationSetting.ENCRYPTION_KEY.label());
    return values;
  }

  @Override
  public synchronized void keep(Map<String, String> values) {
    if (options.readOnly()) {
      throw ReadOnlyLog.refusal();
    }
    if (directory != null) {
      KeptSettings.write(directory.disk(), directory.path(), values);
    }
    stored = Map.copyOf(values);
  }

  @Override
  public byte[] read(AdvisoryFile advisory) {
    Path file = home().resolve(advisory.fileName());
    try {
      if (directory != null && directory.disk().exists(file)) {
        return directory.disk().read(file, 0, Math.toIntExact(directory.disk().sizeBytes(file)));
      }
    } catch (IOException | DatabaseException | ArithmeticException e) {
      LOGGER.info("{} cannot be read, and is ignored: {}", file, e.toString());
    }
    return new byte[0];
  }

  @Override
  public synchronized void write(AdvisoryFile advisory, byte[] content) {
    Path file = home().resolve(advisory.fileName());
    try {
      if (directory != null && !options.readOnly()) {
        DurableFiles.replace(directory.disk(), file, content);
      }
    } catch (IOException e) {
      LOGGER.info("{} is not written: {}", file, e.toString());
    }
  }

  @Override
  public synchronized void change(OperationSetting setting, String value) {
    if (!setting.atOnce()) {
      throw new IllegalArgumentException(setting.label() + " waits for the next opening");
    }
    current = setting.set(current, value, home());
  }

  @Override
  public String checked(OperationSetting setting, String value) {
    try {
      OperationOptions changed = setting.set(current, value, home());
      String key = changed.encryptionKey();
      if (setting == OperationSetting.ENCRYPTION_KEY && !key.isEmpty() && directory != null) {
        // Else the next opening would fail.
        boolean begins = Encryption.of(directory.disk(), directory.path(), key, true).isNew();
        if (begins && options.shared() != null) {
          throw ClusterParticipation.notEncrypted();
        }
      }
      if (!changed.journal().equals(current.journal())) {
        JournalFolders.require(
            changed.journal(), setting.label()); // Else the next opening would fail.
      }
      return setting.get(changed);
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
    }
  }

  private Path home() {
    return directory == null ? Path.of("") : directory.path();
  }

  @Override
  public boolean approximateJoins() {
    return approximateJoins;
  }
}
