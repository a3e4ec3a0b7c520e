package io.phenixdb.tools.compile;

/** Sources do not compile. The message holds the compiler's errors. */
public final class CompilationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  CompilationException(String message) {
    super(message);
  }
}
