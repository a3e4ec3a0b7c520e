package io.phenixdb.storage.catalog;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlSecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:postgresql://h:5432/d?user=u@h                  | jdbc:postgresql://h:5432/d?user=u@h
          jdbc:postgresql://h/d?password=%s                    | jdbc:postgresql://h/d
          jdbc:postgresql://h/d?password=%s&ssl=true           | jdbc:postgresql://h/d?ssl=true
          jdbc:postgresql://h/d?a=1&sslpassword=%s&b=2         | jdbc:postgresql://h/d?a=1&b=2
          jdbc:mariadb://h/d?password=%1$s&keyPassword=%1$s    | jdbc:mariadb://h/d
          jdbc:mysql://u:%s@h:3306/d                           | jdbc:mysql://u@h:3306/d
          jdbc:oracle:thin:u/%s@h:1521/d                       | jdbc:oracle:thin:u@h:1521/d
          jdbc:sqlserver://h;pwd={;%s};a=1                     | jdbc:sqlserver://h;a=1
          jdbc:h2:mem:d;PASSWORD=%s;USER=u                     | jdbc:h2:mem:d;USER=u
          """)
  void aPasswordIsRemovedWhateverItsCharacters(String url, String shown) {
    long seed = 44;
    Random random = new Random(seed);
    String characters = "ab1Z:@/%$=,()!#+ ";
    for (int i = 0; i < 200; i++) {
      String secret =
          "s"
              + random
                  .ints(random.nextInt(12), 0, characters.length())
                  .mapToObj(at -> String.valueOf(characters.charAt(at)))
                  .collect(joining());
      assertEquals(
          shown, UrlSecrets.of(url.formatted(secret)).publicUrl(), secret + ", seed " + seed);
    }
  }
}
