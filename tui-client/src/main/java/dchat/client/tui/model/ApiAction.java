package dchat.client.tui.model;

import dchat.client.api.Call;
import java.util.List;
import java.util.function.Function;

/**
 * A call of the API that the reader has asked for.
 *
 * @param text converts the answer to the lines to show
 */
public record ApiAction<T>(Call<T> call, Function<T, List<String>> text) {
  /** Returns an action that shows one line when it is done. */
  public static <T> ApiAction<T> of(Call<T> call, String confirmation) {
    return new ApiAction<>(call, answer -> List.of(confirmation));
  }
}
