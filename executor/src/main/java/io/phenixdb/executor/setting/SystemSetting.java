package io.phenixdb.executor.setting;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A setting that holds for all sessions. Thread-safe, as its functions are.
 *
 * @param description one sentence
 * @param given what holds where ALTER SYSTEM has kept nothing
 * @param current tells what is in force
 * @param context when a change is in force
 * @param canonical turns a value as written into the one that is shown and kept; raises 22023 with
 *     the bounds when it is no good
 * @param change puts such a value in force; called for {@link Context#SYSTEM} and {@link
 *     Context#SESSION} alone
 */
public record SystemSetting(
    String name,
    String description,
    Given given,
    Supplier<String> current,
    Context context,
    UnaryOperator<String> canonical,
    Consumer<String> change) {

  /**
   * What was given when the database was opened or the server started.
   *
   * @param standard the built-in default
   */
  public record Given(String standard, String value, SettingSource source) {}

  /** How a setting can be changed, and when the change takes effect. */
  public enum Context {
    /** SET for a session, ALTER SYSTEM for all that have not SET it; at once. */
    SESSION,
    /** ALTER SYSTEM; at once. */
    SYSTEM,
    /** ALTER SYSTEM; when the database is opened the next time. */
    RESTART,
    /** Set when the server starts. */
    START
  }

  /** One that can only be given when the server starts. */
  public static SystemSetting ofStart(String name, String description, Given given) {
    return new SystemSetting(
        name,
        description,
        given,
        given::value,
        Context.START,
        value -> {
          throw new DatabaseException(
              SqlState.CANNOT_CHANGE_SETTING,
              name
                  + " is given when the server starts: with --"
                  + name.replace('_', '-')
                  + " or in its configuration file");
        },
        value -> {});
  }

  /** One that is on or off, and that ALTER SYSTEM changes at once. */
  public static SystemSetting ofFlag(
      String name, String description, BooleanSupplier current, Consumer<Boolean> change) {
    Supplier<String> text = () -> current.getAsBoolean() ? "on" : "off";
    return new SystemSetting(
        name,
        description,
        new Given(text.get(), text.get(), SettingSource.DEFAULT),
        text,
        Context.SYSTEM,
        SettingDefinition.bool(name),
        value -> change.accept(value.equals("on")));
  }

  /**
   * A length of time that ALTER SYSTEM changes at once.
   *
   * @param change takes the milliseconds, first those of {@code standard}
   */
  public static SystemSetting ofDuration(
      String name, String description, String standard, LongConsumer change) {
    AtomicReference<String> text = new AtomicReference<>(standard);
    change.accept(SettingDefinition.durationMillis(name, standard));
    return new SystemSetting(
        name,
        description,
        new Given(standard, standard, SettingSource.DEFAULT),
        text::get,
        Context.SYSTEM,
        given -> {
          var unused = SettingDefinition.durationMillis(name, given);
          return given.strip().toLowerCase(Locale.ROOT);
        },
        value -> {
          text.set(value);
          change.accept(SettingDefinition.durationMillis(name, value));
        });
  }

  boolean changesAtOnce() {
    return context == Context.SYSTEM || context == Context.SESSION;
  }
}
