package io.phenixdb.planner.catalog.registered;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The Java functions that a stored definition calls. Its binding has their signatures, so a later
 * overload or another result type never changes what an index holds. Stateless.
 */
public final class StoredCalls {
  /** The start of the name of a {@link Reference}; it is stored. */
  private static final String PREFIX = "$java:";

  private StoredCalls() {}

  /** Marks an error as that of a missing function. */
  private static final class Missing extends Exception {
    private static final long serialVersionUID = 1L;

    Missing(String signature) {
      super(signature, null, false, false);
    }
  }

  /** What the binding of a text that calls a function contains. */
  public static Reference referenceTo(RegisteredFunction function) {
    return Reference.toBuiltIn(PREFIX + function.signature());
  }

  /**
   * The overloads of a name that a text may call.
   *
   * @param binding null for a text that is not stored
   * @throws DatabaseException 42883 if the text was bound to one that is not registered
   */
  public static List<RegisteredFunction> visible(
      RegisteredFunctions functions, String name, @Nullable Binding binding) {
    List<RegisteredFunction> all = functions.named(name);
    if (binding == null) {
      return all;
    }
    String start = PREFIX + name.toLowerCase(Locale.ROOT) + "(";
    List<String> used =
        binding.references().stream()
            .filter(each -> each.objectId() == 0 && each.name().startsWith(start))
            .map(each -> each.name().substring(PREFIX.length()))
            .toList();
    for (String signature : used) {
      if (all.stream().noneMatch(function -> function.signature().equals(signature))) {
        throw new DatabaseException(
            SqlState.UNDEFINED_FUNCTION,
            "the Java function " + signature + " is not registered",
            0,
            0,
            "register it, add the jar with its FunctionProvider, or drop what calls it",
            new Missing(signature));
      }
    }
    return used.isEmpty()
        ? all
        : all.stream().filter(function -> used.contains(function.signature())).toList();
  }

  /** Whether a failure is that of {@link #visible}, so that a registration may end it. */
  public static boolean isMissingFunction(Throwable failure) {
    return failure instanceof Missing
        || (failure.getCause() instanceof Throwable cause && isMissingFunction(cause));
  }
}
