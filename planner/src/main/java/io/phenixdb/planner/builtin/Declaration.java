package io.phenixdb.planner.builtin;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that is known of a function but how it is computed. Validation, planning and what drivers are
 * told follow from it. Immutable.
 *
 * <pre>{@code
 * GCD(takes(BIGINT, BIGINT).gives(BIGINT)),
 * NUM_NULLS(takes(ANY).repeating().gives(INTEGER).seesNulls()),
 * }</pre>
 *
 * @param names what calls of it are named; its own name unless said otherwise
 * @param written the names that users know; without those that the planner alone writes
 * @param parameters its arguments; null where Calcite or an operator of {@code planner.function}
 *     validates the calls
 * @param result null as the parameters are
 * @param strict whether it is NULL when an argument is, and never computed for one
 * @param signatures the names of its parameters, one list for each overload; empty if calls cannot
 *     name their arguments
 */
public record Declaration(
    List<String> names,
    List<String> written,
    @Nullable Parameters parameters,
    @Nullable ResultType result,
    Nulls nulls,
    boolean strict,
    Stability stability,
    List<Signature> signatures) {

  private static final String OWN_NAME = "";

  /** Whether a result may be NULL. */
  public enum Nulls {
    /** If an argument may be. */
    OF_ARGUMENTS,
    /** Always. */
    POSSIBLE,
    /** Never. */
    NONE
  }

  /** Copies the lists. */
  public Declaration {
    names = List.copyOf(names);
    written = List.copyOf(written);
    signatures = List.copyOf(signatures);
  }

  static Declaration of(Parameters parameters, ResultType result) {
    List<String> name = List.of(OWN_NAME);
    return new Declaration(
        name, name, parameters, result, Nulls.OF_ARGUMENTS, true, Stability.IMMUTABLE, List.of());
  }

  private static Declaration of(List<String> names, List<String> written) {
    return new Declaration(
        names, written, null, null, Nulls.OF_ARGUMENTS, true, Stability.IMMUTABLE, List.of());
  }

  /**
   * A function that Calcite, or an operator of {@code planner.function}, validates under its own
   * name and others. It gets the arguments as they are; a {@link MathFunction} gets DOUBLEs.
   */
  static Declaration standard(String... others) {
    List<String> names = Stream.concat(Stream.of(OWN_NAME), Arrays.stream(others)).toList();
    return of(names, names);
  }

  /** What users write with signs or words, and the names that Calcite has for it if any. */
  static Declaration operator(String... names) {
    return of(List.of(names), List.of());
  }

  /**
   * A function whose calls a class of {@code planner.lowering} makes, since they need more than
   * their arguments.
   *
   * @param written what users write; its own name where this is empty
   */
  static Declaration lowered(String... written) {
    return of(List.of(), written.length == 0 ? List.of(OWN_NAME) : List.of(written));
  }

  /** The same under these names instead of its own. */
  Declaration named(String... others) {
    return with(List.of(others), List.of(others));
  }

  /** The same with other names in what users write. */
  Declaration written(String... others) {
    return with(names, List.of(others));
  }

  /** The same for the planner alone, which writes it in place of something else. */
  Declaration hidden() {
    return with(names, List.of());
  }

  private Declaration with(List<String> otherNames, List<String> otherWritten) {
    return new Declaration(
        otherNames, otherWritten, parameters, result, nulls, strict, stability, signatures);
  }

  /** The same with a result that may be NULL whatever the arguments are. */
  Declaration nullable() {
    return new Declaration(
        names, written, parameters, result, Nulls.POSSIBLE, strict, stability, signatures);
  }

  /** The same with a result that is never NULL. */
  Declaration neverNull() {
    return new Declaration(
        names, written, parameters, result, Nulls.NONE, strict, stability, signatures);
  }

  /** The same computed for arguments that are NULL too. */
  Declaration seesNulls() {
    return new Declaration(names, written, parameters, result, nulls, false, stability, signatures);
  }

  /** The same with results that do not stay equal. */
  Declaration varying(Stability other) {
    return new Declaration(names, written, parameters, result, nulls, strict, other, signatures);
  }

  /** The same with named parameters; a call uses the first signature that fits it. */
  Declaration signatures(Signature... overloads) {
    return new Declaration(
        names, written, parameters, result, nulls, strict, stability, List.of(overloads));
  }

  /** The same as that of a function with this name. */
  Declaration of(String name) {
    return with(ofName(names, name), ofName(written, name));
  }

  private static List<String> ofName(List<String> names, String own) {
    return names.stream().map(name -> name.equals(OWN_NAME) ? own : name).toList();
  }
}
