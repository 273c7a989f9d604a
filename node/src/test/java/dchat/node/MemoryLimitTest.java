package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.node.MemoryLimit.Heap;
import dchat.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryLimitTest {
  private static Heap shareIn(String file) throws IOException {
    Matcher option =
        Pattern.compile("-XX:MaxRAMPercentage=(\\d+)").matcher(Files.readString(Path.of(file)));
    assertThat(option.find()).isTrue();
    return new Heap.Share(Integer.parseInt(option.group(1)));
  }

  private static void assertMinimum(Heap heap, long mib) {
    assertThatCode(new MemoryLimit(mib, heap)::check).doesNotThrowAnyException();
    assertThatThrownBy(new MemoryLimit(mib - 1, heap)::check)
        .isInstanceOf(StartException.BadSettings.class)
        .hasMessageContaining("at least " + mib + " MiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../k8s/image/start-node", "../k8s/fast-start"})
  void both_images_have_the_documented_minimum(String file) throws IOException {
    assertMinimum(shareIn(file), 512);
    assertThat(Path.of("docs/install/requirements.md")).content().contains("at least 512 MiB");
  }

  @Test
  void the_container_has_the_documented_default_and_minimum() throws IOException {
    assertThat(Path.of("../conf/container/service.yaml")).content().contains("DCHAT_MEMORY:-1g}");
    assertThat(Path.of("../.env.example")).content().contains("#DCHAT_MEMORY=1g\n");
    assertMinimum(shareIn("../conf/container/bin/serve"), 448);
    assertThat(Path.of("docs/install/requirements.md"))
        .content()
        .contains("40% of `DCHAT_MEMORY`, which is 1 GiB | 448 MiB");
  }

  @Test
  void the_limit_of_the_packaged_service_is_enough() throws IOException {
    assertThat(Path.of("../conf/package/debian/dchat.service")).content().contains("MemoryMax=2G");
    assertThatCode(new MemoryLimit(2048, shareIn("../conf/package/debian/default"))::check)
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"10, 384", "25, 384", "60, 640", "70, 896", "100, 25600"})
  void the_minimum_grows_with_the_share_of_the_heap(double percent, long minimum) {
    assertMinimum(new Heap.Share(percent), minimum);
  }

  @ParameterizedTest
  @CsvSource({"96, 352", "2048, 2304"})
  void a_fixed_heap_only_has_to_fit(long heap, long minimum) {
    assertMinimum(new Heap.Fixed(heap), minimum);
  }

  @Test
  void the_refusal_names_the_limit_the_minimum_and_the_reason() {
    assertThatThrownBy(new MemoryLimit(256, new Heap.Share(45))::check)
        .hasMessage(
            "the memory limit of 256 MiB is too low. Raise it to at least 512 MiB: the heap may"
                + " take 45 % of the limit, and a node needs 256 MiB beside it.");
  }
}
