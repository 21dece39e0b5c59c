package io.raftwood.bench.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TemplateTest {
  @Test
  void dataHasEachElementOnceInPartsOfAtMost500() {
    Template template = new Template("<times part><r> </times>");
    Variables variables = Variables.loading(1200, Template.expression("n"));
    List<List<String>> requests = new ArrayList<>();
    while (variables.hasNext()) {
      requests.addAll(Port.split(template.next(variables)));
    }

    assertThat(requests).extracting(List::size).containsExactly(500, 500, 200);
    assertThat(requests.stream().flatMap(List::stream).map(Integer::valueOf).sorted().toList())
        .isEqualTo(IntStream.range(0, 1200).boxed().toList());
  }

  @Test
  void placeholdersAreFilledAndArithmeticGoesFromLeftToRight() {
    Template template = new Template("A <m n+2/2> 'b <i>' ; B <times 2><i-j>.<j> </times><text n>");

    List<List<String>> requests = Port.split(template.next(Variables.measuring(3_000_000, 7)));

    assertThat(requests.getFirst()).containsExactly("A", "m001500001", "b 7");
    assertThat(requests.getLast()).startsWith("B", "7.0", "7.1");
    assertThat(requests.getLast().getLast()).hasSize(3_000_000);
  }
}
