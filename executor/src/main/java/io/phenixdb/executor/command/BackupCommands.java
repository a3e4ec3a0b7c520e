package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.database.backup.BackupLocation;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.database.backup.BackupVerifier;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * BACKUP DATABASE, BACKUP VERIFY and RESTORE DATABASE: their progress counts bytes, a cancelled one
 * leaves nothing that could be taken for complete. Thread-safe.
 */
final class BackupCommands {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  Outcome backup(Command.BackupDatabase backup, CommandContext context) {
    String behind = catchUp(context);
    context.databases().storeRoles(context.engine());
    BackupReport report = context.engine().backup(backup.folder(), progress(context));
    context
        .engine()
        .journal()
        .audit(
            "BACKUP",
            context.session().user(),
            SecretMasking.of("BACKUP DATABASE TO " + backup.folder()));
    String told =
        "backed up "
            + size(report)
            + ", of which "
            + report.reusedFiles()
            + " files were there and "
            + report.copiedBytes()
            + " bytes were written; "
            + range(report)
            + behind
            + alsoNeeded(context.engine().encryption())
            + (context.databases().names().size() > 1
                ? "; each other database of the server needs a backup of its own"
                : "");
    return Outcome.warning(
        report.gap()
            ? told + "; the log since the backup before is gone, so that there is a gap before it"
            : told);
  }

  /** The keys of schemas are kept out of backups, so that they can be destroyed. */
  private static String alsoNeeded(@Nullable EncryptionState encryption) {
    if (encryption == null || encryption.schemas().isEmpty()) {
      return "";
    }
    return "; a restore needs the master key and a copy of this machine's folder "
        + encryption.schemaKeysFolder()
        + ", which has the keys of the schemas "
        + String.join(", ", encryption.schemas());
  }

  /** A node that has lost the others is backed up all the same: it may be all that is left. */
  private static String catchUp(CommandContext context) {
    try {
      context.engine().catchUp(0);
      return "";
    } catch (DatabaseException e) {
      return "; this node does not reach most of the others, which may have later commits";
    }
  }

  Outcome verify(Command.VerifyBackup verify, CommandContext context) {
    BackupReport report =
        BackupLocation.read(
            new LocalDisk(),
            verify.folder(),
            context.engine().settings().current().remote(),
            context.engine().settings().current().encryptionKey(),
            (files, folder) -> BackupVerifier.verify(files, folder, progress(context)));
    String told = "verified " + size(report) + ": no damage; " + range(report);
    return Outcome.warning((report.gap() ? told + ", with gaps" : told) + lost(report));
  }

  Outcome restore(Command.RestoreDatabase restore, CommandContext context) {
    BackupReport report =
        BackupLocation.read(
            new LocalDisk(),
            restore.folder(),
            context.engine().settings().current().remote(),
            context.engine().settings().current().encryptionKey(),
            (files, folder) ->
                BackupRestore.restore(
                    files,
                    new BackupRestore.Request(
                        folder,
                        path(restore.directory()),
                        restore.logFolders().stream().map(BackupCommands::path).toList(),
                        restore.untilMillis(),
                        restore.skipsDestroyed()),
                    progress(context)));
    return Outcome.warning(
        "restored "
            + size(report)
            + " to "
            + restore.directory()
            + "; its last commit is of "
            + moment(report.untilMillis())
            + lost(report));
  }

  private static String lost(BackupReport report) {
    return report.lostSchemas().isEmpty()
        ? ""
        : "; rows of schemas whose keys were destroyed cannot be read any more: "
            + String.join(", ", report.lostSchemas());
  }

  private static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "\"" + text + "\" is no path: " + e.getReason(), e);
    }
  }

  private static BackupProgress progress(CommandContext context) {
    return (done, total) -> {
      context.activity().cancellation().check();
      context.activity().tell(done, total);
    };
  }

  private static String size(BackupReport report) {
    return report.files() + " files with " + report.bytes() + " bytes";
  }

  private static String range(BackupReport report) {
    return "it can be restored as of any moment (UTC) from "
        + moment(report.fromMillis())
        + " to "
        + moment(report.untilMillis());
  }

  private static String moment(long millis) {
    return MOMENT.format(LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC));
  }
}
