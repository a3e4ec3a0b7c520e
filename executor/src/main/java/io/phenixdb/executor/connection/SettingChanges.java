package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.transaction.TransactionEffects;
import io.phenixdb.executor.setting.SettingDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes the settings and the role of a session, and records in the transaction's effects how to
 * undo that. A rollback undoes every change. A commit undoes each SET LOCAL that no SET has
 * followed. Confined to the session.
 */
final class SettingChanges {
  private final SessionOptions options;
  private final TransactionModes modes;
  private final TransactionEffects effects;

  /** The transaction's latest change of each setting. */
  private final Map<String, Change> latest = new HashMap<>();

  SettingChanges(SessionOptions options, TransactionModes modes, TransactionEffects effects) {
    this.options = options;
    this.modes = modes;
    this.effects = effects;
  }

  /** An entry of the undo log. */
  private final class Change implements TransactionEffects.Effect {
    private final String name;
    private final boolean local;
    private final @Nullable Change previous;
    private final long marks = effects.marks();

    /** Restores the value before the change; null once that value can no longer return. */
    private @Nullable Runnable undo;

    Change(String name, boolean local, Runnable undo) {
      this.name = name;
      this.local = local;
      this.undo = undo;
      this.previous = latest.get(name);
    }

    @Override
    public void commit() {
      if (!local) {
        makePermanent(this);
      }
    }

    @Override
    public void end() {
      latest.compute(name, (_, _) -> previous);
      if (undo != null) {
        undo.run();
      }
    }
  }

  private static void makePermanent(@Nullable Change last) {
    for (Change change = last; change != null && change.undo != null; change = change.previous) {
      change.undo = null;
    }
  }

  /** Runs SET or, for a null value, RESET. */
  void set(String name, @Nullable String value, boolean local) {
    String setting = SettingDefinition.nameOf(name);
    Runnable change = () -> options.change(setting, value);
    if (!local && isOfConnection(setting)) {
      permanently(setting, change);
    } else {
      record(setting, local, change);
    }
    if (setting.equals(SettingDefinition.SESSION_AUTHORIZATION)) {
      set(SettingDefinition.ROLE, null, local);
    }
  }

  /** Runs SET for a caller outside of any statement. */
  void setBetweenStatements(String name, String value) {
    modes
        .gate()
        .locked(() -> {
          set(name, value, false);
          if (!modes.status().inTransaction()) {
            effects.end(true);
          }
        });
  }

  /** The JDBC driver implements {@code setClientInfo} by SET, which a rollback must not undo. */
  private boolean isOfConnection(String setting) {
    return setting.equals(SettingDefinition.AUTOCOMMIT)
        || (setting.equals(SettingDefinition.APPLICATION_NAME)
            && !modes.transactions().autoCommit());
  }

  /** Runs RESET ALL. */
  void resetAll() {
    options.resettable().forEach(name -> set(name, null, false));
  }

  /** Makes a change that is part of the transaction. */
  void record(String setting, boolean local, Runnable change) {
    String name = SessionOptions.storedAs(setting);
    Runnable undo = options.restorer(name);
    change.run();
    Change last = latest.get(name);
    // One entry serves all changes between two rollback points, such as those of a loop.
    if (last == null || last.undo == null || last.local != local || last.marks != effects.marks()) {
      Change entry = new Change(name, local, undo);
      latest.put(name, entry);
      effects.add(entry);
    }
  }

  /** Makes a change that no rollback undoes, as the setters of a JDBC connection do. */
  void permanently(String setting, Runnable change) {
    modes
        .gate()
        .locked(() -> {
          change.run();
          makePermanent(latest.get(setting));
        });
  }

  /**
   * Applies the SET clause of a routine, and returns what ends it. A SET LOCAL of the same setting
   * ends with the routine, and a SET outlasts it.
   */
  Runnable forRoutine(String setting, String value) {
    String name = SessionOptions.storedAs(SettingDefinition.nameOf(setting));
    Runnable outer = options.restorer(name);
    options.change(SettingDefinition.nameOf(setting), value);
    var _ = effects.mark();
    long entered = effects.marks();
    return () -> {
      List<Change> inside = new ArrayList<>();
      for (Change change = latest.get(name);
          change != null && change.marks >= entered;
          change = change.previous) {
        inside.add(change);
      }
      for (Change change : inside.reversed()) {
        change.undo = outer; // The value of the clause must never return.
        if (!change.local) {
          return;
        }
      }
      outer.run();
    };
  }
}
