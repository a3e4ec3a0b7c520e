package io.phenixdb.planner.catalog.builtin;

import java.util.List;
import java.util.stream.Stream;

/**
 * The declaration of a function, without its implementation. It determines binding, planning and
 * driver metadata. Immutable.
 *
 * <pre>{@code
 * GCD(takes(BIGINT, BIGINT).gives(BIGINT)),
 * NUM_NULLS(takes(ANY).repeating().gives(INTEGER).seesNulls()),
 * }</pre>
 *
 * @param names what calls of it are named; its own name unless said otherwise
 * @param written the names that users know; without those that the planner alone writes
 * @param variants what it takes and gives; none if the binder decides the types of its calls
 * @param strict whether it is NULL when an argument is, and never computed for one
 * @param signatures the names of its parameters, one list for each overload; empty if calls cannot
 *     name their arguments
 */
public record Declaration(
    List<String> names,
    List<String> written,
    List<Variant> variants,
    Nulls nulls,
    boolean strict,
    Stability stability,
    List<Signature> signatures) {
  private static final String OWN_NAME = "";

  /** One list of parameters and the result for it. */
  public record Variant(Parameters parameters, ResultType result) {}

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
    variants = List.copyOf(variants);
    signatures = List.copyOf(signatures);
  }

  static Declaration of(Parameters parameters, ResultType result) {
    return of(List.of(OWN_NAME), List.of(OWN_NAME), List.of(new Variant(parameters, result)));
  }

  private static Declaration of(List<String> names, List<String> written, List<Variant> variants) {
    return new Declaration(
        names, written, variants, Nulls.OF_ARGUMENTS, true, Stability.IMMUTABLE, List.of());
  }

  /** What users write with signs or keywords, and whose types the binder decides. */
  static Declaration operator() {
    return of(List.of(), List.of(), List.of());
  }

  /** A function that users call by its own name, and whose types the binder decides. */
  static Declaration bound() {
    return of(List.of(), List.of(OWN_NAME), List.of());
  }

  /** The same with the parameters and results of another declaration as further overloads. */
  public Declaration or(Declaration other) {
    return new Declaration(
        names,
        written,
        Stream.concat(variants.stream(), other.variants.stream()).toList(),
        nulls,
        strict,
        stability,
        signatures);
  }

  /** The same under these names instead of its own. */
  public Declaration named(String... others) {
    return with(List.of(others), List.of(others));
  }

  /** The same with other names in what users write. */
  public Declaration written(String... others) {
    return with(names, List.of(others));
  }

  /** The same for the planner alone, which writes it in place of something else. */
  public Declaration hidden() {
    return with(names, List.of());
  }

  private Declaration with(List<String> otherNames, List<String> otherWritten) {
    return new Declaration(
        otherNames, otherWritten, variants, nulls, strict, stability, signatures);
  }

  /** The same with a result that may be NULL whatever the arguments are. */
  public Declaration nullable() {
    return new Declaration(names, written, variants, Nulls.POSSIBLE, strict, stability, signatures);
  }

  /** The same with a result that is never NULL. */
  public Declaration neverNull() {
    return new Declaration(names, written, variants, Nulls.NONE, strict, stability, signatures);
  }

  /** The same computed for arguments that are NULL too. */
  public Declaration seesNulls() {
    return new Declaration(names, written, variants, nulls, false, stability, signatures);
  }

  /** The same with results that do not stay equal. */
  public Declaration varying(Stability other) {
    return new Declaration(names, written, variants, nulls, strict, other, signatures);
  }

  /** The same with named parameters; a call uses the first signature that fits it. */
  Declaration signatures(Signature... overloads) {
    return new Declaration(names, written, variants, nulls, strict, stability, List.of(overloads));
  }

  /** The same as that of a function with this name. */
  public Declaration of(String name) {
    return with(ofName(names, name), ofName(written, name));
  }

  private static List<String> ofName(List<String> names, String own) {
    return names.stream().map(name -> name.equals(OWN_NAME) ? own : name).toList();
  }
}
