package io.phenixdb.tools.worker;

/**
 * Asks a test JVM to run tests of one class. It travels as one line of standard input.
 *
 * @param methods a regular expression for the names of the test methods
 * @param tags a JUnit tag expression
 * @param coverageFile where to write JaCoCo's data, or empty
 */
public record Request(String className, String methods, String tags, String coverageFile) {
  /** The line, without its end. */
  public String encode() {
    return String.join("\t", className, methods, tags, coverageFile);
  }

  static Request decode(String line) {
    String[] fields = line.split("\t", -1);
    return new Request(fields[0], fields[1], fields[2], fields[3]);
  }
}
