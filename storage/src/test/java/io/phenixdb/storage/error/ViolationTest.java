package io.phenixdb.storage.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViolationTest {
  private static Violation sent(Violation violation) {
    return Violation.decoded(
        violation.encoded(ZoneOffset.UTC), new ErrorSubject("public", "loan", "", "loan_fkey"));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "Key is not present.")
  void bothFormsOfADetailReachAnotherNode(String withoutValues) {
    String text = "Key (note)=(two\nlines) is not present.";
    Violation.Detail detail = new Violation.Detail("public", "loan", _ -> text, withoutValues);
    Violation.Detail received = sent(new Violation("violated", detail, null)).detail();
    assertEquals(text, received.text().apply(ZoneOffset.UTC));
    assertEquals(withoutValues, received.withoutValues());
  }

  @Test
  void aLineBreakInTheMessageMakesNoDetail() {
    Violation received = sent(Violation.of("one\ntwo\nthree"));
    assertEquals("one two three", received.message());
    assertNull(received.detail());
  }
}
